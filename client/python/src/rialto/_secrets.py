"""Tokens, API keys and one-time codes as they come out of files. Passwords are never changed."""

from __future__ import annotations

_BYTE_ORDER_MARK = "\ufeff"
# Half of the 8 KiB that gRPC allows for all headers of a call.
_TOKEN_CHARS_MAX = 4096


def stripped(secret: str) -> str:
    """Without the white space and byte order marks around it."""
    return secret.strip("".join(each for each in set(secret) if each.isspace()) + _BYTE_ORDER_MARK)


def checked_token(token: str) -> str:
    """The stripped token. Raises an error that does not quote it, as gRPC's would, if a header cannot hold it."""
    if not token:
        return ""
    if not isinstance(token, str):
        raise TypeError(f"a token is text (str), not {type(token).__name__}")
    token = stripped(token)
    if len(token) > _TOKEN_CHARS_MAX or not (token.isascii() and token.isprintable()):
        raise ValueError(f"a token or API key is one line of at most {_TOKEN_CHARS_MAX} printable ASCII characters")
    return token
