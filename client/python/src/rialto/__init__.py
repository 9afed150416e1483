"""A client for Rialto, a replicated trading service."""

from .access import Access, ApiKey, LogIn
from .client import Client
from .codes import CommandKind, Consistency, ResultCode, Role
from .errors import (
    EventGapError,
    Handle,
    RejectedError,
    RetryError,
    RialtoError,
    UnknownCallOutcomeError,
    UnknownOutcomeError,
)
from .trading import Trading

__all__ = [
    "Access",
    "ApiKey",
    "Client",
    "CommandKind",
    "Consistency",
    "EventGapError",
    "Handle",
    "LogIn",
    "RejectedError",
    "ResultCode",
    "RetryError",
    "RialtoError",
    "Role",
    "Trading",
    "UnknownCallOutcomeError",
    "UnknownOutcomeError",
]
