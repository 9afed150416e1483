package io.rialto.proto.shape;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.ApiKeysGrpc;
import io.rialto.proto.access.InvitationsGrpc;
import io.rialto.proto.access.LoginLinksGrpc;
import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.roster.RosterGrpc;
import java.util.Map;
import java.util.Optional;

/**
 * The methods that change users, logins or settings, and whose late or second copy could undo a
 * later change. Like a command, each attempt of one carries a request id and a timestamp, but in
 * headers. Clients send them for the methods of this table, and nodes read them for those.
 */
public final class AdministrativeChanges {
  /** As {@code ExecuteRequest.request_id}. */
  public static final Metadata.Key<String> REQUEST_ID =
      Metadata.Key.of("rialto-request-id", Metadata.ASCII_STRING_MARSHALLER);

  /** As {@code ExecuteRequest.sent_millis}, in decimal. */
  public static final Metadata.Key<String> SENT_MILLIS =
      Metadata.Key.of("rialto-sent-millis", Metadata.ASCII_STRING_MARSHALLER);

  /** What a repeat gets once the change has been applied. */
  public enum Repeat {
    /** The first reply. */
    FIRST_REPLY,
    /** A rejection, since the change has ended the password or code that the repeat shows. */
    WRONG_PASSWORD,
    /** {@code SECRET_LOST}. The same call under a new id takes the lost secret's place. */
    REPLACEABLE_SECRET,
    /** {@code SECRET_LOST}. What the secret belongs to stays until it is revoked. */
    LASTING_SECRET;

    public boolean losesSecret() {
      return this == REPLACEABLE_SECRET || this == LASTING_SECRET;
    }
  }

  private static final Map<String, Repeat> METHODS =
      Map.ofEntries(
          row(AccessGrpc.getLogInMethod(), Repeat.REPLACEABLE_SECRET),
          row(AccessGrpc.getLogInWithCertificateMethod(), Repeat.REPLACEABLE_SECRET),
          row(AccessGrpc.getSetPasswordMethod(), Repeat.WRONG_PASSWORD),
          row(AccessGrpc.getPutUserMethod(), Repeat.FIRST_REPLY),
          row(AccessGrpc.getMakeCodeMethod(), Repeat.REPLACEABLE_SECRET),
          row(AccessGrpc.getCloseMethod(), Repeat.FIRST_REPLY),
          row(AccessGrpc.getSetAccessMethod(), Repeat.FIRST_REPLY),
          row(AccessGrpc.getSetTierMethod(), Repeat.FIRST_REPLY),
          row(ApiKeysGrpc.getCreateKeyMethod(), Repeat.LASTING_SECRET),
          row(ApiKeysGrpc.getRevokeKeyMethod(), Repeat.FIRST_REPLY),
          row(InvitationsGrpc.getCreateInvitationMethod(), Repeat.LASTING_SECRET),
          row(InvitationsGrpc.getRevokeInvitationMethod(), Repeat.FIRST_REPLY),
          row(LoginLinksGrpc.getCreateLoginLinkMethod(), Repeat.REPLACEABLE_SECRET),
          row(RosterGrpc.getPutStudentsMethod(), Repeat.FIRST_REPLY),
          row(RosterGrpc.getMakeCardsMethod(), Repeat.REPLACEABLE_SECRET),
          row(RosterGrpc.getRevokeCardsMethod(), Repeat.FIRST_REPLY),
          row(ArchiveGrpc.getSetArchiveMethod(), Repeat.FIRST_REPLY),
          row(ArchiveGrpc.getDeclareLostMethod(), Repeat.FIRST_REPLY),
          row(ArchiveGrpc.getSetRetentionMethod(), Repeat.FIRST_REPLY));

  private AdministrativeChanges() {}

  private static Map.Entry<String, Repeat> row(MethodDescriptor<?, ?> method, Repeat repeat) {
    return Map.entry(method.getFullMethodName(), repeat);
  }

  /** Empty for a method that is no such change. */
  public static Optional<Repeat> of(MethodDescriptor<?, ?> method) {
    return Optional.ofNullable(METHODS.get(method.getFullMethodName()));
  }
}
