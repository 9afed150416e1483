package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.Table;
import java.util.List;

/**
 * Creates and revokes API keys. A key's scope never changes, so nodes enforce it before the log.
 */
record ApiKeyRules(Rows rows) {

  Answer apply(Operation.KeyOrder order, Actor actor, Moment moment) {
    if (!rows.has(Feature.API_KEYS)) {
      return Answer.rejected(Outcome.RULE_FAILED, "API keys need storage format 7");
    }
    boolean mayForOthers = actor.isAdministrator() && order instanceof Operation.RevokeKey;
    if (!actor.id().equals(order.user()) && !mayForOthers) {
      return Answer.rejected(Outcome.PERMISSION_DENIED, "these are the keys of " + order.user());
    }
    User user = AccessReader.user(rows, order.user());
    if (user == null) {
      return Answer.rejected(Outcome.UNKNOWN_USER, "there is no user " + order.user());
    }
    return order instanceof Operation.CreateKey create
        ? create(user, create, moment.logTimeMillis())
        : revoke(user, ((Operation.RevokeKey) order).name(), moment.logTimeMillis());
  }

  private Answer create(User user, Operation.CreateKey order, long nowMillis) {
    String name = order.key().name();
    List<LogIn> keys = AccessReader.apiKeys(rows, user, nowMillis);
    if (keys.stream().anyMatch(other -> other.key().name().equals(name))) {
      return Answer.rejected(
          Outcome.RULE_FAILED,
          user.id() + " already has an API key " + name + "; if its secret is lost, revoke it",
          ApiKey.Rejection.KEY_EXISTS);
    }
    if (keys.size() >= ChassisLimits.USER_API_KEYS_MAX) {
      return Answer.rejected(
          Outcome.RULE_FAILED,
          user.id() + " already has " + keys.size() + " API keys; revoke one",
          ApiKey.Rejection.KEY_LIMIT);
    }
    LogIn made =
        new LogIn(
            order.secret(),
            user.version(),
            nowMillis,
            nowMillis,
            Long.MAX_VALUE,
            ClusterLife.idIn(rows),
            order.key());
    rows.put(Table.LOG_INS, Keys.logIn(user.id(), order.secret()), made.encode());
    return Answer.done();
  }

  private Answer revoke(User user, String name, long nowMillis) {
    for (LogIn stored : AccessReader.apiKeys(rows, user, nowMillis)) {
      if (stored.key().name().equals(name)) {
        rows.delete(Table.LOG_INS, Keys.logIn(user.id(), stored.secret()));
        return Answer.done();
      }
    }
    return Answer.rejected(
        Outcome.RULE_FAILED, user.id() + " has no API key " + name, ApiKey.Rejection.UNKNOWN_KEY);
  }
}
