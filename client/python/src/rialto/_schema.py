"""The message classes of the jar in force, built from the schema that the nodes serve."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from types import MappingProxyType
from typing import Any

from google.protobuf import descriptor_pool, message_factory
from google.protobuf.descriptor_pb2 import FileDescriptorProto

from ._contract import cluster_pb2 as cluster
from ._methods import GET_SCHEMA
from ._retries import Calls


def message_types(calls: Calls, deadline_seconds: float) -> Mapping[str, Any]:
    """As `Client.message_types`."""
    ending = calls.call(GET_SCHEMA, cluster.GetSchemaRequest, time.monotonic() + deadline_seconds)
    if ending.reply is None or not ending.is_settled:
        raise ending.retry_error("no node has served a custom state machine's schema")
    return _classes(tuple(ending.reply.files))


@lru_cache(maxsize=8)
def _classes(files: tuple[bytes, ...]) -> Mapping[str, Any]:
    # A pool of their own, since the process may have other versions of the same types.
    pool = descriptor_pool.DescriptorPool()
    declared: list[Any] = []
    for file in files:
        pool.AddSerializedFile(file)
        declared += pool.FindFileByName(FileDescriptorProto.FromString(file).name).message_types_by_name.values()
    # Later versions of protobuf have only the first, and earlier ones only the second.
    class_of = getattr(message_factory, "GetMessageClass", None) or message_factory.MessageFactory(pool).GetPrototype
    return MappingProxyType({each.full_name: class_of(each) for each in _with_nested(declared)})


def _with_nested(messages: Iterable[Any]) -> Iterator[Any]:
    for message in messages:
        yield message
        yield from _with_nested(message.nested_types)
