package io.rialto.node.raft.apply;

import io.rialto.node.machine.chassis.ApiKey;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Role;
import io.rialto.proto.log.LogIn;
import io.rialto.proto.log.LogOut;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.log.PutUser;
import io.rialto.proto.log.SetCode;
import io.rialto.proto.log.SetPassword;
import io.rialto.proto.log.SignUp;

/** Turns what is logged about users into what the machine takes. */
final class AccessDecoder {

  private AccessDecoder() {}

  static Operation decode(LoggedOperation logged) {
    return switch (logged.getOperationCase()) {
      case LOG_IN -> logIn(logged.getLogIn());
      case LOG_OUT -> logOut(logged.getLogOut());
      case SET_PASSWORD -> setPassword(logged.getSetPassword());
      case SIGN_UP -> signUp(logged.getSignUp());
      case PUT_USER -> putUser(logged.getPutUser());
      case SET_CODE -> setCode(logged.getSetCode());
      case PUT_STUDENTS -> RosterDecoder.students(logged.getPutStudents());
      case MAKE_CARDS -> RosterDecoder.cards(logged.getMakeCards());
      case REVOKE_CARDS -> new Operation.RevokeCards(logged.getRevokeCards().getUsersList());
      case CREATE_LINK ->
          new Operation.CreateLink(
              logged.getCreateLink().getUser(),
              logged.getCreateLink().getSecret(),
              logged.getCreateLink().getLifeMillis());
      case SET_ACCESS ->
          new Operation.SetAccess(
              logged.getSetAccess().getIsClosed(), logged.getSetAccess().getAllowsSignUp());
      case CLOSE ->
          new Operation.Close(logged.getClose().getUser(), logged.getClose().getPassword());
      case RECOVER_ACCESS ->
          new Operation.RecoverAccess(
              logged.getRecoverAccess().getUser(), logged.getRecoverAccess().getPassword());
      case LOG_IN_USED ->
          new Operation.LogInUsed(
              logged.getLogInUsed().getUser(), logged.getLogInUsed().getSecret());
      case LOG_INS_REFUSED ->
          new Operation.LogInsRefused(
              logged.getLogInsRefused().getUser(), logged.getLogInsRefused().getCount());
      case SESSION_COMMAND,
          REQUEST_COMMAND,
          OPEN_SESSION,
          RESOLVE,
          END_SESSION,
          SET_ARCHIVE,
          SET_RETENTION,
          DECLARE_LOST,
          ARCHIVE_NOTE,
          SET_TIER,
          OPERATION_NOT_SET ->
          throw new IllegalArgumentException(logged.getOperationCase() + " is no such order");
    };
  }

  private static Operation logOut(LogOut logged) {
    return logged.getKeyName().isEmpty()
        ? new Operation.LogOut(logged.getUser(), logged.getSecret())
        : new Operation.RevokeKey(logged.getUser(), logged.getKeyName());
  }

  private static Operation logIn(LogIn logged) {
    if (!logged.getKeyName().isEmpty()) {
      ApiKey key = new ApiKey(logged.getKeyName(), logged.getKeyMayTrade());
      return new Operation.CreateKey(logged.getUser(), key, logged.getSecret());
    }
    Operation.LogIn logIn =
        new Operation.LogIn(
            logged.getUser(), logged.getUserVersion(), logged.getSecret(), logged.getLifeMillis());
    return logged.getLink().isEmpty() ? logIn : new Operation.UseLink(logged.getLink(), logIn);
  }

  private static Operation setPassword(SetPassword logged) {
    Operation.SetPassword change =
        new Operation.SetPassword(logged.getUser(), logged.getUserVersion(), logged.getPassword());
    return logged.getCard().isEmpty() ? change : new Operation.UseCard(logged.getCard(), change);
  }

  private static Operation.PutUser putUser(PutUser logged) {
    return new Operation.PutUser(
        logged.getUser(),
        logged.getIsNew(),
        logged.getRole() == 0 ? null : Role.of(logged.getRole()),
        logged.hasIsPremium() ? logged.getIsPremium() : null,
        logged.hasIsDisabled() ? logged.getIsDisabled() : null);
  }

  private static Operation signUp(SignUp logged) {
    return logged.getInvitation().isEmpty()
        ? new Operation.SignUp(logged.getUser(), logged.getPassword())
        : new Operation.AcceptInvitation(
            logged.getInvitation(), logged.getUser(), logged.getPassword());
  }

  private static Operation setCode(SetCode logged) {
    if (logged.getInvitationSeats() > 0) {
      return new Operation.CreateInvitation(
          logged.getCode(),
          logged.getInvitationSeats(),
          logged.getLifeMillis(),
          logged.getInvitationGroup());
    }
    if (!logged.getRevokedInvitation().isEmpty()) {
      return new Operation.RevokeInvitation(logged.getRevokedInvitation());
    }
    return new Operation.SetCode(logged.getUser(), logged.getCode(), logged.getLifeMillis());
  }
}
