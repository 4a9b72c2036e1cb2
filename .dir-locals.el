;; Emacs は、保存前のファイルの隣に、行き先のないリンクを置く。book/ にそれがあると、mdBook が止まる。
(("book" . ((nil . ((create-lockfiles . nil))))))
