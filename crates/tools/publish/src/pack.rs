//! Chromium の書いた PDF の、辞書を圧縮する。
//!
//! 読み上げのためのタグは 10 万個ほどの小さな辞書で、そのままではファイルの半分を占める。
//! これを、PDF 1.5 のオブジェクトストリーム(ISO 32000-1 の 7.5.7)にまとめる。番号も中身も変えない。

use std::io::Write as _;

use anyhow::{Context as _, Result};
use flate2::Compression;
use flate2::write::ZlibEncoder;

/// 1 つのストリームに入れる辞書の数。ビューアーは、1 つを読むのにストリームの全体を展開する。
const BATCH: usize = 500;

/// 相互参照表の 1 行。オブジェクトのある場所を示す。
#[derive(Clone, Copy)]
enum Entry {
    /// 使っていない番号
    Free,
    /// ファイルの先頭から `offset` バイトのところ
    Direct { offset: usize },
    /// 番号が `holder` のストリームの、`position` 番目
    Packed { holder: usize, position: usize },
}

/// 相互参照表が 1 つだけの PDF を、書き直す。
pub fn pack(pdf: &[u8]) -> Result<Vec<u8>> {
    let (objects, trailer) = read(pdf).context("相互参照表を読めない")?;
    // 2 行目は、バイナリのファイルであることを示すコメントである。
    let mut out = b"%PDF-1.5\n%\xd3\xeb\xe9\xe1\n".to_vec();
    // 添字がオブジェクトの番号になる。0 番は使わない。
    let mut entries = vec![Entry::Free; objects.len() + 1];

    // ストリームは、ほかのストリームに入れられないので、そのまま書く。
    let (streams, packable): (Vec<_>, Vec<_>) =
        (1..).zip(objects).partition(|(_, body)| body.ends_with(b"endstream"));
    for (number, body) in streams {
        entries[number] = Entry::Direct { offset: out.len() };
        write_object(&mut out, number, body);
    }
    // ほかのオブジェクトは、新しい番号をつけたストリームにまとめる。
    for batch in packable.chunks(BATCH) {
        let holder = entries.len();
        for (position, (number, _)) in batch.iter().enumerate() {
            entries[*number] = Entry::Packed { holder, position };
        }
        entries.push(Entry::Direct { offset: out.len() });
        write_object(&mut out, holder, &object_stream(batch)?);
    }

    // 相互参照表もストリームになるので、自分の行を持つ。
    let number = entries.len();
    let offset = out.len();
    entries.push(Entry::Direct { offset });
    write_object(&mut out, number, &cross_references(&entries, trailer)?);
    write!(out, "startxref\n{offset}\n%%EOF\n")?;
    Ok(out)
}

/// `batch` の (番号, 中身) をまとめたストリーム。番号と位置の索引のあとに、中身が並ぶ。
fn object_stream(batch: &[(usize, &[u8])]) -> Result<Vec<u8>> {
    let mut index = String::new();
    let mut bodies = Vec::new();
    for (number, body) in batch {
        index += &format!("{number} {} ", bodies.len());
        bodies.extend_from_slice(body);
        bodies.push(b'\n');
    }
    let keys = format!("/Type /ObjStm /N {} /First {}", batch.len(), index.len());
    deflated_stream(&keys, &[index.as_bytes(), &bodies].concat())
}

/// 相互参照ストリーム(7.5.8)。1 行は、1 バイトの種類と、4 バイトと 2 バイトの値からなる。
fn cross_references(entries: &[Entry], trailer: &str) -> Result<Vec<u8>> {
    let mut table = Vec::new();
    // 種類の番号と値の意味は、規格が決めている。空きの 0xffff は、世代番号の最大値である。
    for entry in entries {
        let (kind, first, second) = match *entry {
            Entry::Free => (0, 0, 0xffff),
            Entry::Direct { offset } => (1, offset, 0),
            Entry::Packed { holder, position } => (2, holder, position),
        };
        table.push(kind);
        table.extend(u32::try_from(first)?.to_be_bytes());
        table.extend(u16::try_from(second)?.to_be_bytes());
    }
    deflated_stream(&format!("/Type /XRef /W [1 4 2] /Size {} {trailer}", entries.len()), &table)
}

/// 番号の順に並べたオブジェクトの中身と、トレーラーの `/Size` より後ろの項目。
fn read(pdf: &[u8]) -> Option<(Vec<&[u8]>, &str)> {
    // ファイルの終わりには、相互参照表とトレーラーが、この順にある。
    let table_start = pdf.windows(6).rposition(|it| it == b"\nxref\n")?;
    let (table, trailer) =
        str::from_utf8(&pdf[table_start..]).ok()?.split_once("trailer\n<</Size ")?;
    let (_size, trailer) = trailer.split_once('\n')?;
    let (trailer, _) = trailer.rsplit_once(">>")?;

    // 空行、「xref」、範囲、0 番の行を飛ばす。あとの行は、位置、世代番号、使用中の印からなる。
    let starts = table.lines().skip(4).map(|it| it.strip_suffix(" 00000 n ")?.parse().ok());
    let starts: Vec<usize> = starts.collect::<Option<_>>()?;

    // オブジェクトは、番号の順には並んでいない。
    // ファイルの中で次にあるものの手前までが、1 つである。
    let mut ends = [&starts[..], &[table_start]].concat();
    ends.sort_unstable();
    let mut objects = Vec::new();
    for (number, start) in (1..).zip(starts) {
        let end = *ends.get(ends.partition_point(|end| *end <= start))?;
        // 「番号 0 obj」と「endobj」の間が、中身である。
        let body = pdf.get(start..end)?.strip_prefix(format!("{number} 0 obj\n").as_bytes())?;
        objects.push(body.trim_ascii_end().strip_suffix(b"\nendobj")?);
    }
    Some((objects, trailer))
}

/// 番号が `number` のオブジェクトを、`out` の後ろに書く。
fn write_object(out: &mut Vec<u8>, number: usize, body: &[u8]) {
    out.extend([format!("{number} 0 obj\n").as_bytes(), body, b"\nendobj\n"].concat());
}

/// `content` を圧縮したストリーム。`keys` は、その辞書に足す項目である。
fn deflated_stream(keys: &str, content: &[u8]) -> Result<Vec<u8>> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(content)?;
    let content = encoder.finish()?;
    let head = format!("<<{keys} /Filter /FlateDecode /Length {}>> stream\n", content.len());
    Ok([head.as_bytes(), &content, b"\nendstream"].concat())
}
