"""Tests of the files for Maven Central and PyPI, which .ci/try-release has just built, and of their check."""

import email
import email.utils
import hashlib
import re
import shutil
import subprocess
import tarfile
import zipfile
from collections.abc import Callable
from pathlib import Path
from xml.etree import ElementTree

import pytest

ROOT = Path(__file__).resolve().parents[1]
RELEASE = ROOT / "target/release"
MAINTAINER = "Zoë \"Z\" O'Neil, <R&D> \\ 李"
IDENTITY = "--maintainer A --email a@example.org --url https://example.org --git-url https://example.org/r.git".split()

Change = Callable[[bytes], bytes] | None


def run(*command: str | Path) -> tuple[int, str]:
    ended = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=300)
    return ended.returncode, ended.stdout


def check(release: Path) -> tuple[int, str]:
    return run(ROOT / "target/pypi-tools/bin/python", ROOT / ".ci/check-registries", release)


def built(pattern: str) -> Path:
    (file,) = RELEASE.glob(pattern)
    return file


def read(archive: Path, name: str) -> bytes:
    with zipfile.ZipFile(archive) as files:
        (found,) = (it for it in files.namelist() if re.search(name, it))
        return files.read(found)


def copy_changed(archive: Path, folder: Path, names: str, change: Change) -> None:
    """Changes the entries whose names match. No change removes them."""
    with zipfile.ZipFile(archive) as old, zipfile.ZipFile(folder / archive.name, "w") as new:
        for name in old.namelist():
            if not re.search(names, name):
                new.writestr(name, old.read(name))
            elif change:
                new.writestr(name, change(old.read(name)))


def replacing(pattern: bytes, replacement: bytes) -> Change:
    return lambda content: re.sub(pattern, replacement, content, count=1, flags=re.DOTALL)


def test_the_release_meets_the_rules_of_both_registries() -> None:
    code, said = check(RELEASE)
    assert (code, said.count("meets the rules")) == (0, 2), said


def test_the_maintainers_words_arrive_unchanged() -> None:
    pom = ElementTree.fromstring(read(built("*-central.zip"), r"/sdk-.*\.pom$"))
    assert pom.findtext("{*}developers/{*}developer/{*}name") == MAINTAINER
    assert pom.findtext("{*}url") == "https://example.org/rialto?a=1&b=2"
    metadata = email.message_from_string(read(built("pypi/*.whl"), "/METADATA$").decode())
    assert metadata["Name"] == "example-rialto-client"
    assert email.utils.parseaddr(metadata["Maintainer-email"]) == (MAINTAINER, "trial@example.org")


def test_the_maven_repository_has_the_bundles_files() -> None:
    with tarfile.open(built("*-maven.tar.gz")) as repository, zipfile.ZipFile(built("*-central.zip")) as bundle:
        unsigned = {name for name in bundle.namelist() if not name.endswith(".asc")}
        for member in repository:
            name = member.name.partition("/")[2]
            if name in unsigned and (content := repository.extractfile(member)):
                assert content.read() == bundle.read(name), name
                unsigned.remove(name)
    assert not unsigned


def test_every_file_has_its_checksum() -> None:
    files = [file for file in RELEASE.rglob("*") if file.is_file() and file.name != "SHA256SUMS"]
    lines = {f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.relative_to(RELEASE)}" for file in files}
    assert set(built("SHA256SUMS").read_text().splitlines()) == lines


@pytest.mark.parametrize(
    ("names", "change", "fault"),
    [
        (r"/sdk-[\d.]+jar\.asc", None, r"sdk-[\d.]+jar.asc is missing"),
        (r"/machine-.*-javadoc\.jar", None, r"machine-[\d.]+-javadoc.jar is missing"),
        (r"/tls-.*-sources\.jar", None, r"tls-[\d.]+-sources.jar is missing"),
        (r"/cli-.*\.pom\.sha1", None, r"cli-[\d.]+pom.sha1 is missing"),
        (r"/client-parts/", None, "needs client-parts, which the bundle lacks"),
        (r"/proto/", None, "needs proto, which the bundle lacks"),
        (r"/sdk-[\d.]+jar$", lambda content: content + b" ", r"sdk-[\d.]+jar.asc does not verify"),
        (r"/sdk-.*\.pom$", replacing(b"<scm>.*</scm>", b""), "lacks scm/connection"),
        (r"/rialto-.*\.pom$", replacing(b"<developers>.*</developers>", b""), "lacks developers/developer/name"),
        (r"/rialto-.*\.pom$", replacing(b"</grpc.version>", b"-SNAPSHOT</grpc.version>"), "names a snapshot"),
    ],
)
def test_the_check_finds_a_fault_in_the_bundle(tmp_path: Path, names: str, change: Change, fault: str) -> None:
    copy_changed(built("*-central.zip"), tmp_path, names, change)
    code, said = check(tmp_path)
    assert code == 1 and re.search(fault, said), said


@pytest.mark.parametrize(
    ("names", "change", "fault"),
    [
        ("/METADATA$", replacing(b"\nClassifier: ", b"\nClassifier: Not "), "unknown classifier"),
        ("/METADATA$", replacing(b"\nLicense", b"\nRequires-Dist: a @ https://example.org/a.zip\nLicense"), "the URL"),
        ("/METADATA$", lambda content: content + b"\n[manual](docs/README.md)\n", "dead on PyPI"),
        ("/METADATA$", replacing(b"\n\n.*", b"\n"), "twine check"),
        ("/METADATA$", replacing(b"\nName: ", b"\nName: other-"), "must be named other_"),
        ("/trading_pb2.py$", None, "cannot be imported"),
    ],
)
def test_the_check_finds_a_fault_in_the_wheel(tmp_path: Path, names: str, change: Change, fault: str) -> None:
    folder = shutil.copytree(RELEASE / "pypi", tmp_path / "pypi")
    copy_changed(built("pypi/*.whl"), folder, names, change)
    code, said = check(tmp_path)
    assert code == 1 and fault in said, said


def test_the_check_finds_an_sdist_in_the_format_of_gnu_tar(tmp_path: Path) -> None:
    sdist = built("pypi/*.tar.gz")
    folder = shutil.copytree(RELEASE / "pypi", tmp_path / "pypi")
    with tarfile.open(sdist) as old, tarfile.open(folder / sdist.name, "w:gz", format=tarfile.GNU_FORMAT) as new:
        for member in old:
            new.addfile(member, old.extractfile(member))
    code, said = check(tmp_path)
    assert code == 1 and "not in the pax format" in said, said


def test_the_check_fails_where_there_is_nothing_to_check(tmp_path: Path) -> None:
    code, said = check(tmp_path)
    assert code == 1 and "has no files for a registry" in said


@pytest.mark.parametrize(
    ("options", "error"),
    [
        (["--pypi-name", "a", "--maintainer", "A"], "also need --email, --url, --git-url"),
        (IDENTITY, "choose a registry"),
        ([*IDENTITY, "--gpg-key", "nobody@example.org"], "gpg cannot sign"),
        (["--maintainer", "A\nB"], "control character"),
        (["--maintainer", "A\udcff"], "not valid text"),
        (["--maintainer", "${user.name}"], "Maven would take for a property"),
        (["--maintainer", ""], "is not a name"),
        (["--maintainer", "A" * 201], "more than 200 characters"),
        (["--email", "A <a@example.org>"], "is not an email address"),
        (["--url", "example.org"], "is not a public https:// URL"),
        (["--git-url", "https://me:secret@example.org/r.git"], "is not a public https:// URL"),
        (["--pypi-name", "../a"], "is not a project name"),
        (["--pypi-name", "Rialto"], "is an unrelated project"),
        (["now"], "unrecognized arguments"),
    ],
)
def test_bad_options_are_refused_before_the_build(options: list[str], error: str) -> None:
    code, said = run(ROOT / "distribution/release", *options)
    assert code == 2 and error in said, said


def test_a_release_without_options_says_what_it_leaves_out(tmp_path: Path) -> None:
    code, said = run(ROOT / "distribution/for-registries", "make", "1.0", tmp_path, tmp_path)
    assert (code, said.count("left out"), list(tmp_path.iterdir())) == (0, 2, [])
