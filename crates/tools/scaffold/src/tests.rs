//! 本のフォルダーが散らかっているときと、壊れているときの `cargo track`。

use tempfile::TempDir;

use super::*;

/// プロジェクトの材料だけをコピーした本。
fn book() -> Result<TempDir> {
    let book = TempDir::new()?;
    let real = env::current_dir()?.join("../../..");
    for folder in [TRACK, EXAMS] {
        copy(&real.join(folder), &book.path().join(folder))?;
    }
    for file in STEPS.iter().flat_map(|step| solutions::of(&real, step)) {
        copy(&file, &book.path().join(file.strip_prefix(&real)?))?;
    }
    Ok(book)
}

#[test]
fn what_finder_and_editors_leave_is_not_copied() -> Result<()> {
    let book = book()?;
    let leftovers = [".DS_Store", "._lock.rs", ".#lock.rs", ".lock.rs.swp", "lock.rs~"];
    for name in leftovers {
        fs::write(book.path().join(TRACK).join("languages/rust/project/src").join(name), b"\xff")?;
    }
    let project = book.path().join("my-lock");
    write(&project.join(".DS_Store"), "")?;
    create(book.path(), &project, &RUST)?;
    assert!(leftovers.iter().all(|name| !project.join("src").join(name).exists()));
    Ok(())
}

#[test]
fn a_failure_leaves_things_as_they_were() -> Result<()> {
    let book = book()?;
    let root = book.path();
    let project = root.join("my-lock");
    create(root, &project, &RUST)?;
    let files = entries(&project)?.len();
    fs::write(root.join(TRACK).join("src/lib.rs"), b"\xff")?;

    assert!(create(root, &root.join("new/second"), &RUST).is_err());
    assert!(create(root, &root.join("new/../my-lock"), &RUST).is_err());
    assert!(!root.join("new").exists());
    assert!(install(root, &project, &RUST).is_err());
    assert_eq!(entries(&project)?.len(), files);
    assert!(project.join(".judge/track/src/lib.rs").exists());
    assert!(project.join(".judge/solutions/9").exists());
    Ok(())
}

#[test]
fn a_moved_project_is_found_again_by_the_remedy_that_is_named() -> Result<()> {
    let book = book()?;
    let root = book.path();
    let moved = root.join("Bob's ロック");
    create(root, &root.join("my-lock"), &RUST)?;
    fs::rename(root.join("my-lock"), &moved)?;
    let told = directions(root, "judge");
    assert!(told.contains("cargo track install") && !told.contains("track new"), "{told}");

    install(root, &moved, &RUST)?;
    let told = directions(root, "judge");
    assert!(told.ends_with(r"Bob'\''s ロック' && cargo judge"), "{told}");
    Ok(())
}
