package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.Table;
import java.util.List;
import java.util.function.Function;

/** Creates and revokes invitations, and counts their seats. */
record InvitationRules(Rows rows, long nowMillis) {

  Answer create(Operation.CreateInvitation order, String creator) {
    if (!rows.has(Feature.INVITATIONS)) {
      return Answer.rejected(Outcome.RULE_FAILED, "invitations need storage format 7");
    }
    if (!order.group().isEmpty() && !rows.has(Feature.ROSTER)) {
      return Student.checkFormat(false, "a group");
    }
    if (Invitation.find(rows, Invitation.idOf(order.secret())) != null) {
      return Answer.rejected(Outcome.RULE_FAILED, "the invitation's random id is taken; try again");
    }
    long life = ClusterLife.idIn(rows);
    List<Invitation> all = Invitation.all(rows);
    if (all.size() >= ChassisLimits.INVITATIONS_MAX) {
      all.removeIf(other -> other.status(life, nowMillis) == Invitation.Status.ACTIVE);
      if (all.isEmpty()) {
        return Invitation.Rejection.INVITATION_LIMIT.answer();
      }
      rows.delete(Table.META, Keys.invitation(all.get(all.size() - 1).id()));
    }
    long endMillis = nowMillis + order.lifeMillis();
    return store(
        new Invitation(
            order.secret(), order.seats(), 0, creator, nowMillis, endMillis, life, order.group()));
  }

  Answer revoke(String id) {
    Invitation found = Invitation.find(rows, id);
    return found == null
        ? Invitation.Rejection.UNKNOWN_INVITATION.answer()
        : store(found.revoked());
  }

  /** Takes a seat only if {@code signUp} adds a user. It is given the group. */
  Answer accept(String secret, Function<String, Answer> signUp) {
    Answer checked = Invitation.check(rows, secret, nowMillis);
    if (checked.isRejected()) {
      return checked;
    }
    Invitation invitation = Invitation.find(rows, Invitation.idOf(secret));
    Answer answer = signUp.apply(invitation.group());
    if (!answer.isRejected()) {
      store(invitation.withSeatTaken());
    }
    return answer;
  }

  /** Revokes those from the undone future, which the earlier log time would prolong. */
  void rewind() {
    for (Invitation invitation : Invitation.all(rows)) {
      if (invitation.createdMillis() > nowMillis) {
        store(invitation.revoked());
      }
    }
  }

  private Answer store(Invitation invitation) {
    rows.put(Table.META, Keys.invitation(invitation.id()), invitation.encode());
    return Answer.done(invitation);
  }
}
