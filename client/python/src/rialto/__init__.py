"""A client for Rialto, a replicated trading service."""

from .access import Access, ApiKey, LogIn
from .client import Client
from .codes import CommandKind, Consistency, ResultCode, Role
from .errors import Handle, RejectedError, RetryError, RialtoError, UnknownOutcomeError

__all__ = [
    "Access",
    "ApiKey",
    "Client",
    "CommandKind",
    "Consistency",
    "Handle",
    "LogIn",
    "RejectedError",
    "ResultCode",
    "RetryError",
    "RialtoError",
    "Role",
    "UnknownOutcomeError",
]
