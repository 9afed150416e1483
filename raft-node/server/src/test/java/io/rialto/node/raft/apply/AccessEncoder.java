package io.rialto.node.raft.apply;

import io.rialto.node.machine.chassis.Operation;
import io.rialto.proto.log.Close;
import io.rialto.proto.log.LogIn;
import io.rialto.proto.log.LogInUsed;
import io.rialto.proto.log.LogInsRefused;
import io.rialto.proto.log.LogOut;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.log.PutUser;
import io.rialto.proto.log.RecoverAccess;
import io.rialto.proto.log.SetAccess;
import io.rialto.proto.log.SetCode;
import io.rialto.proto.log.SetPassword;
import io.rialto.proto.log.SignUp;

/** The way back of {@link AccessDecoder}. */
final class AccessEncoder {

  private AccessEncoder() {}

  static void encode(Operation operation, LoggedOperation.Builder logged) {
    if (operation instanceof Operation.LogIn logIn) {
      logged.setLogIn(
          LogIn.newBuilder()
              .setUser(logIn.user())
              .setUserVersion(logIn.version())
              .setSecret(logIn.secret())
              .setLifeMillis(logIn.lifeMillis()));
    } else if (operation instanceof Operation.LogOut logOut) {
      logged.setLogOut(LogOut.newBuilder().setUser(logOut.user()).setSecret(logOut.secret()));
    } else if (operation instanceof Operation.SetPassword change) {
      logged.setSetPassword(
          SetPassword.newBuilder()
              .setUser(change.user())
              .setUserVersion(change.version())
              .setPassword(change.password()));
    } else if (operation instanceof Operation.SignUp signUp) {
      logged.setSignUp(SignUp.newBuilder().setUser(signUp.user()).setPassword(signUp.password()));
    } else if (operation instanceof Operation.PutUser put) {
      logged.setPutUser(put(put));
    } else if (operation instanceof Operation.SetCode code) {
      logged.setSetCode(
          SetCode.newBuilder()
              .setUser(code.user())
              .setCode(code.code())
              .setLifeMillis(code.lifeMillis()));
    } else if (operation instanceof Operation.SetAccess access) {
      logged.setSetAccess(
          SetAccess.newBuilder()
              .setIsClosed(access.isClosed())
              .setAllowsSignUp(access.allowsSignUp()));
    } else {
      encodeRest(operation, logged);
    }
  }

  private static void encodeRest(Operation operation, LoggedOperation.Builder logged) {
    if (operation instanceof Operation.Close close) {
      logged.setClose(Close.newBuilder().setUser(close.user()).setPassword(close.password()));
    } else if (operation instanceof Operation.RecoverAccess recovery) {
      logged.setRecoverAccess(
          RecoverAccess.newBuilder().setUser(recovery.user()).setPassword(recovery.password()));
    } else if (operation instanceof Operation.LogInUsed used) {
      logged.setLogInUsed(LogInUsed.newBuilder().setUser(used.user()).setSecret(used.secret()));
    } else if (operation instanceof Operation.LogInsRefused refused) {
      logged.setLogInsRefused(
          LogInsRefused.newBuilder().setUser(refused.user()).setCount(refused.count()));
    } else if (operation instanceof Operation.CreateKey create) {
      logged
          .getLogInBuilder()
          .setUser(create.user())
          .setSecret(create.secret())
          .setKeyName(create.key().name())
          .setKeyMayTrade(create.key().mayTrade());
    } else if (operation instanceof Operation.RevokeKey revoke) {
      logged.getLogOutBuilder().setUser(revoke.user()).setKeyName(revoke.name());
    } else if (operation instanceof Operation.AcceptInvitation accept) {
      logged
          .getSignUpBuilder()
          .setUser(accept.user())
          .setPassword(accept.password())
          .setInvitation(accept.secret());
    } else if (operation instanceof Operation.UseCard card) {
      encode(card.change(), logged);
      logged.getSetPasswordBuilder().setCard(card.code());
    } else if (operation instanceof Operation.CreateLink link) {
      logged
          .getCreateLinkBuilder()
          .setUser(link.user())
          .setSecret(link.secret())
          .setLifeMillis(link.lifeMillis());
    } else if (operation instanceof Operation.UseLink link) {
      encode(link.logIn(), logged);
      logged.getLogInBuilder().setLink(link.secret());
    } else {
      throw new IllegalArgumentException("nobody has said how to write " + operation);
    }
  }

  private static PutUser put(Operation.PutUser put) {
    PutUser.Builder logged = PutUser.newBuilder().setUser(put.user()).setIsNew(put.isNew());
    if (put.role() != null) {
      logged.setRole(put.role().number());
    }
    if (put.isPremium() != null) {
      logged.setIsPremium(put.isPremium());
    }
    if (put.isDisabled() != null) {
      logged.setIsDisabled(put.isDisabled());
    }
    return logged.build();
  }
}
