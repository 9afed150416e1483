"""The client shares a process with whatever schemas its user has compiled."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
from google.protobuf import descriptor_pb2

from rialto._contract import calls_pb2
from rialto._typed_calls import _call_of

PROJECT = Path(__file__).parents[1]
SCHEMAS = PROJECT.parents[1] / "proto/src/main/protobuf"


def compile_all(sources: Path, folder: Path) -> list[str]:
    """Returns the modules' names. Debian's protoc has no descriptor.proto, so it gets the library's."""
    known = descriptor_pb2.FileDescriptorSet()
    descriptor_pb2.DESCRIPTOR.CopyToProto(known.file.add())
    (folder / "known").write_bytes(known.SerializeToString())
    files = sorted(sources.glob("*.proto"))
    protoc = ["protoc", f"--proto_path={sources}", "--descriptor_set_in=known", "--python_out=."]
    subprocess.run([*protoc, *(each.name for each in files)], cwd=folder, check=True, timeout=60)
    return [f"{each.stem}_pb2" for each in files]


def import_in_both_orders(modules: list[str], folder: Path, check: str) -> None:
    native = {**os.environ, "PYTHONPATH": str(PROJECT / "src")}
    for environment in (native, {**native, "PROTOCOL_BUFFERS_PYTHON_IMPLEMENTATION": "python"}):
        for order in (["rialto", *modules], [*modules, "rialto"]):
            program = f"import {', '.join(order)}; assert {check}"
            subprocess.run([sys.executable, "-c", program], cwd=folder, env=environment, check=True, timeout=60)


def test_the_client_is_imported_beside_a_users_compilation_of_our_schemas(tmp_path: Path) -> None:
    check = "calls_pb2.DESCRIPTOR.services_by_name['TradingCalls'].methods"
    import_in_both_orders(compile_all(SCHEMAS, tmp_path), tmp_path, check)


def test_the_client_is_imported_beside_unrelated_schemas_with_the_same_file_names(tmp_path: Path) -> None:
    for ours in SCHEMAS.glob("*.proto"):
        (tmp_path / ours.name).write_text(f'syntax = "proto3"; package {ours.stem}; message Lot {{ int32 size = 1; }}')
    import_in_both_orders(compile_all(tmp_path, tmp_path), tmp_path, "trading_pb2.Lot(size=3).size == 3")


@pytest.mark.parametrize("service", ["Trading", "Access", "Cluster"])
def test_a_method_has_the_name_of_the_schema_on_the_wire(service: str) -> None:
    stubs = (PROJECT / f"src/rialto/_contract/{service.lower()}_pb2_grpc.py").read_text()
    assert f"'/rialto.{service.lower()}.v1.{service}/" in stubs


def test_a_typed_call_has_the_name_of_the_schema_on_the_wire() -> None:
    assert _call_of(calls_pb2.GetRulesRequest()).type == "rialto.calls.v1.GetRulesRequest"
