"""Generates the contracts' Python form and finds what it needs to run; see also pyproject.toml."""

import re
import subprocess
from pathlib import Path

from setuptools import setup

HERE = Path(__file__).resolve().parent
CONTRACTS = HERE / "src/rialto/_contract"


def requirements() -> list[str]:
    """Generated code does not run on a library that is older than its generator. Old generators leave no version."""
    messages = (CONTRACTS / "trading_pb2.py").read_text(encoding="utf-8")
    stubs = (CONTRACTS / "trading_pb2_grpc.py").read_text(encoding="utf-8")
    protobuf = re.search(r"^# Protobuf Python Version: ([0-9.]+)", messages, re.MULTILINE)
    grpcio = re.search(r"^GRPC_GENERATED_VERSION = '([0-9.]+[0-9])", stubs, re.MULTILINE)
    oldest_grpcio = "1.63" if "_registered_method" in stubs else "1.51"
    return [f"grpcio>={grpcio[1] if grpcio else oldest_grpcio}", f"protobuf>={protobuf[1] if protobuf else '3.21'}"]


# A source distribution has them already, and no contracts beside it.
if not (HERE / "PKG-INFO").exists() and (HERE / "../../proto").is_dir():
    subprocess.run([HERE / "generate"], check=True)
setup(install_requires=requirements(), license="Apache-2.0")
