"""What users install."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

PROJECT = Path(__file__).parents[1]


def build_wheel(project: Path, folder: Path, path: str) -> Path:
    build = "import sys; from setuptools import build_meta; build_meta.build_wheel(sys.argv[1])"
    environment = {**os.environ, "PATH": path}
    subprocess.run([sys.executable, "-c", build, str(folder)], cwd=project, env=environment, check=True, timeout=100)
    (wheel,) = folder.glob("*.whl")
    return wheel


def test_the_package_holds_all_that_the_client_needs_and_builds_without_gnu_sed(tmp_path: Path) -> None:
    sed = tmp_path / "sed"
    # BSD sed takes the word after -i for a suffix.
    sed.write_text(f'#!/bin/sh\ncase " $* " in *" -i "*) exit 1 ;; esac\nexec {shutil.which("sed")} "$@"\n')
    sed.chmod(0o755)
    wheel = build_wheel(PROJECT, tmp_path, f"{tmp_path}{os.pathsep}{os.environ['PATH']}")
    assert wheel.name.startswith("rialto_trading_client-")
    assert "rialto/py.typed" in zipfile.ZipFile(wheel).namelist()
    imports = [sys.executable, "-c", "import rialto; print(rialto.__file__)"]
    environment = {**os.environ, "PYTHONPATH": str(wheel)}
    found = subprocess.run(imports, env=environment, cwd=tmp_path, check=True, timeout=60, stdout=subprocess.PIPE)
    assert str(wheel) in found.stdout.decode()


def test_the_package_requires_libraries_as_new_as_the_generators_of_its_contracts(tmp_path: Path) -> None:
    source = shutil.copytree(PROJECT, tmp_path / "sdist/client/python", ignore=shutil.ignore_patterns("build", ".*"))
    (source / "src/rialto/_contract/trading_pb2.py").write_text("# Protobuf Python Version: 7.35.0\n")
    (source / "src/rialto/_contract/trading_pb2_grpc.py").write_text("GRPC_GENERATED_VERSION = '1.80.0'\n")
    wheel = zipfile.ZipFile(build_wheel(source, tmp_path, os.environ["PATH"]))
    (metadata,) = (name for name in wheel.namelist() if name.endswith("/METADATA"))
    required = [line for line in wheel.read(metadata).decode().splitlines() if line.startswith("Requires-Dist")]
    assert [line.rpartition(">=")[2].rstrip(")") for line in required] == ["1.80.0", "7.35.0"]
    assert "License: Apache-2.0" in wheel.read(metadata).decode().splitlines()
