//! 読者のソースから、コメント、文字列、テストを除く規則。

use std::path::Path;

use track::language::{Language, mentions};

/// `name` のひな型の言語。テストは、クレートの直下で動く。
fn language(name: &str) -> &'static Language {
    Language::of(&Path::new("languages").join(name).join("project")).unwrap()
}

/// `name` の言語の `source` で、スレッドを作るか本物の時間で待つ行の番号。
fn found(name: &str, source: &str) -> Vec<usize> {
    let language = language(name);
    let names = [language.threads, language.sleeps].concat();
    let lines = (1..).zip(language.code(source));
    lines.filter(|(_, line)| mentions(line, &names)).map(|(number, _)| number).collect()
}

#[test]
fn a_word_counts_only_in_code() {
    let go = "/* go on,\n go on */ s := `\ngo away\\` // go ahead\nlet_go (\"\\\" go \", '\"')\ngo renew()";
    assert_eq!(found("go", go), [5]);
    let python = "'''\ntime.sleep\n''' # time.sleep\nruntime.sleep(\"it's\")\ntime.sleep(1)";
    assert_eq!(found("python", python), [5]);
    let typescript =
        "log(`\nsetTimeout`, 'http://setTimeout'); setTimeout(retry, 100);\n// setTimeout";
    assert_eq!(found("typescript", typescript), [2]);
    let rust = "fn f<'a>(_: &'a str) { ('\"', r#\"\" thread::spawn\"#); }\nthread::spawn(renew);";
    assert_eq!(found("rust", rust), [2]);
}

#[test]
fn tests_in_a_rust_file_are_left_out_and_the_code_after_them_is_not() {
    let source = "#[cfg(test)]
        mod tests {
            const BRACE: char = '}';
            fn helper() { thread::spawn(f); }
        }
        #[cfg(test)]
        use std::thread::spawn;
        #[test]
        fn alone() {
            thread::sleep(pause);
        }
        #[cfg(not(test))]
        fn renew() { thread::spawn(f); }";
    assert_eq!(found("rust", source), [13]);
}
