package io.rialto.node.machine.chassis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A released format is frozen: moving a feature would make replicas of two releases diverge. */
class FeatureTest {
  @Test
  void format5KeepsItsFeatures() {
    assertThat(addedBy(5))
        .containsExactlyInAnyOrder(
            Feature.INCARNATIONS,
            Feature.AUTHENTICATION,
            Feature.REQUEST_OWNERS,
            Feature.SESSION_EVICTION,
            Feature.USER_SLOTS);
  }

  @Test
  void format6KeepsItsFeatures() {
    assertThat(addedBy(6))
        .containsExactlyInAnyOrder(
            Feature.QUOTAS,
            Feature.BOUNDED_EXPIRY,
            Feature.FLEET_LOGINS,
            Feature.ACCESS_EVENT_DETAILS,
            Feature.ARCHIVE_AND_TIERS,
            Feature.READ_REPLICAS,
            Feature.STORED_JARS,
            Feature.EXCHANGE_SYMBOLS,
            Feature.MISSING_QUOTES,
            Feature.SOURCE_TIME,
            Feature.PRICE_HISTORY,
            Feature.ORDER_TERMS,
            Feature.COST_BASIS,
            Feature.AUDITED_FILLS);
  }

  @Test
  void format7KeepsItsFeatures() {
    assertThat(addedBy(7))
        .containsExactlyInAnyOrder(
            Feature.TYPED_CALLS,
            Feature.EVENT_FEED,
            Feature.NET_DEPOSITS,
            Feature.API_KEYS,
            Feature.LOGIN_INCARNATIONS,
            Feature.INVITATIONS,
            Feature.STEADY_TIME,
            Feature.TIME_REWIND,
            Feature.ARCHIVE_HOLDINGS);
  }

  @Test
  void format8HasItsFeatures() {
    assertThat(addedBy(8))
        .containsExactlyInAnyOrder(
            Feature.API_LEVEL_2,
            Feature.STOCK_PRICES,
            Feature.FIRM_MARKET_ORDERS,
            Feature.CLUSTER_NAMES,
            Feature.CLOSINGS);
  }

  @Test
  void format9HasItsFeatures() {
    assertThat(addedBy(9))
        .containsExactlyInAnyOrder(
            Feature.BOUNDED_ENTRIES, Feature.PRICES_UP_TO_THE_CLOSE, Feature.RANKING_CORRECTIONS);
  }

  @Test
  void requestIdsLastFromFormat11On() {
    assertThat(addedBy(11)).contains(Feature.LASTING_REQUEST_IDS);
  }

  @Test
  void administrativeChangesHaveIdsFromFormat11On() {
    assertThat(addedBy(11)).contains(Feature.CHANGE_IDS);
  }

  @Test
  void rowsHaveAFeatureFromItsFirstFormatOn() {
    for (Feature feature : Feature.values()) {
      assertThat(feature.firstFormat()).as(feature.name()).isBetween(5, Chassis.DEVELOPMENT_FORM);
      Rows rows = new Rows(new InMemoryState());
      assertThat(rows.has(feature)).as("%s without a format", feature).isFalse();
      for (int format = 4; format <= Chassis.DEVELOPMENT_FORM; format++) {
        rows.have(format);
        assertThat(rows.has(feature))
            .as("%s in format %d", feature, format)
            .isEqualTo(format >= feature.firstFormat());
      }
    }
  }

  private static List<Feature> addedBy(int format) {
    return Arrays.stream(Feature.values()).filter(each -> each.firstFormat() == format).toList();
  }
}
