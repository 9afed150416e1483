package io.rialto.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Debian package under systemd lets a node bootstrap once, and keeps it through upgrades. */
@Tag("full")
@Tag("suite-packages")
@Timeout(600)
class DebianFirstStartIT {
  private static final String ROOT = "root";
  private static final String FIRST_START = "/var/lib/rialto-host/first-start.conf";

  /** Without a terminal, a conffile prompt fails. */
  private static final String INSTALL = "dpkg --install /rialto.deb";

  private Box host;

  @BeforeEach
  void boot() throws IOException, InterruptedException {
    host =
        Box.boot(
            DebianPackageIT.DEBIAN,
            "--network=none",
            "--volume=" + Box.built(".deb") + ":/rialto.deb:ro");
    awaitOutput(host, "systemctl show --property=ActiveState basic.target", "=active");
    // Each installation would spend half a minute on class data archives.
    host.ok(ROOT, "ln -sf /bin/true /usr/sbin/runuser");
  }

  @AfterEach
  void end() throws IOException {
    if (host != null) {
      host.close();
    }
  }

  @Test
  void aMissingVolumeIsRefusedAlsoAfterAPurgeUntilTheOperatorAllowsIt() throws Exception {
    host.ok(ROOT, INSTALL);
    bootstrap();

    loseVolume(host);
    requireRefusal(host);
    host.ok(ROOT, "dpkg --purge rialto && test ! -e /etc/rialto && " + INSTALL);
    requireRefusal(host);

    host.ok(ROOT, "echo --bootstrap >" + FIRST_START);
    bootstrap();
  }

  @Test
  void aNodeThatIsKilledWhileItWaitsForItsPeersStillBootstraps() throws Exception {
    host.ok(ROOT, INSTALL);
    host.ok(
        ROOT, "sed -i '/^--members/s|$|,n2=127.0.0.1:7102/127.0.0.1:7002|' /etc/rialto/node.conf");
    host.ok(ROOT, "systemctl start rialto-node");
    awaitOutput(host, "journalctl -u rialto-node", "waiting for n2");
    host.ok(
        ROOT,
        "kill -9 $(systemctl show --value --property=MainPID rialto-node) && systemctl stop rialto-node");

    host.ok(ROOT, "echo --without n2 >>" + FIRST_START);
    bootstrap();

    host.ok(ROOT, "systemctl restart rialto-node");
    awaitOutput(host, "bash -c ': </dev/tcp/127.0.0.1/7001' && echo serving", "serving");
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "echo --symbols exchange >>node.conf", "dpkg --remove rialto"})
  void anUpgradeKeepsTheOptionsThatWereAConffileOnceTheyLackBootstrap(String meanwhile)
      throws Exception {
    host.ok(
        ROOT,
        """
        set -e
        mkdir -p /old/DEBIAN /old/etc/rialto && cd /old
        dpkg-deb --field /rialto.deb | sed 's/^Version:.*/Version: 0.1/' >DEBIAN/control
        echo /etc/rialto/node.conf >DEBIAN/conffiles
        echo --bootstrap >etc/rialto/node.conf
        dpkg-deb --build /old /old.deb
        dpkg --install /old.deb
        """);
    host.ok(ROOT, "cd /etc/rialto && " + meanwhile);
    Box.Ended refused = host.run(ROOT, INSTALL);
    assertThat(refused.words()).contains("Replace that option with @" + FIRST_START);
    assertThat(refused.exitCode()).isNotZero();
    host.ok(ROOT, "sed -i 's|--bootstrap|@%s|' /etc/rialto/node.conf".formatted(FIRST_START));
    String options = host.ok(ROOT, "cat /etc/rialto/node.conf");

    host.ok(ROOT, INSTALL);

    assertThat(host.ok(ROOT, "cat /etc/rialto/node.conf " + FIRST_START)).isEqualTo(options);
    host.ok(ROOT, "dpkg --install /old.deb");
    assertThat(host.ok(ROOT, "cat /etc/rialto/node.conf"))
        .as("after a rollback")
        .isEqualTo(options);
  }

  @Test
  void anUpgradeThatCouldNotStartTheNodeAgainLeavesItRunning() throws Exception {
    host.ok(ROOT, INSTALL);
    bootstrap();
    String node = "systemctl show --property=MainPID rialto-node; ls -i /usr/lib/rialto/rialto";
    String before = host.ok(ROOT, node);
    host.ok(
        ROOT,
        """
        set -e
        printf '#!/bin/sh\\necho openjdk version \\\\"17.0.15\\\\" >&2\\n' | install -D /dev/stdin /old/bin/java
        mkdir /etc/systemd/system/rialto-node.service.d && cd /etc/systemd/system/rialto-node.service.d
        printf '[Service]\\nEnvironment=A=b JAVA_HOME=/old\\n' >java.conf
        systemctl daemon-reload
        """);

    requireRefusedUpgrade("the JAVA_HOME of rialto-node is /old, which is not Java 25");
    host.ok(ROOT, "echo 'JAVA_HOME=\"/missing\"' >>/etc/rialto/java.conf");
    requireRefusedUpgrade("the JAVA_HOME of rialto-node is /missing, which is not Java 25");
    assertThat(host.ok(ROOT, node)).isEqualTo(before);

    host.ok(ROOT, "echo JAVA_HOME=/usr/lib/jvm/stand-in >>/etc/rialto/java.conf && " + INSTALL);
    String upgraded = host.ok(ROOT, node);
    assertThat(upgraded).isNotEqualTo(before);
    awaitOutput(host, "bash -c ': </dev/tcp/127.0.0.1/7001' && echo serving", "serving");

    host.ok(ROOT, "dpkg --remove --force-depends stand-in-jre");
    requireRefusedUpgrade("pre-depends on java25-runtime-headless");
    assertThat(host.ok(ROOT, node)).isEqualTo(upgraded);
  }

  @Test
  void anUpgradeStopsNoServerThatWouldThenRefuseTheNetwork() throws Exception {
    host.ok(ROOT, INSTALL);
    // As the last release did, it serves the network without a word in its configuration.
    host.ok(
        ROOT,
        """
        set -e
        echo --listen=0.0.0.0:7101/0.0.0.0:7001 >/etc/rialto/more.conf
        echo '@/etc/rialto/more.conf  # --tls /etc/rialto/tls' >>/etc/rialto/node.conf
        systemctl set-environment RIALTO_OPEN=true
        """);
    bootstrap();
    host.ok(ROOT, "systemctl unset-environment RIALTO_OPEN");
    String node = "systemctl show --property=MainPID rialto-node";
    String before = host.ok(ROOT, node);

    requireRefusedUpgrade("rialto-node serves the network without TLS (0.0.0.0:7001)");
    // After a move, only the data directory has the address.
    host.ok(ROOT, ": >/etc/rialto/more.conf && touch /var/lib/rialto/node/addresses");
    requireRefusedUpgrade("rialto-node serves the network without TLS (port 7");
    host.ok(
        ROOT,
        """
        set -e
        rm /var/lib/rialto/node/addresses
        sed -i s/127.0.0.1:7300/0.0.0.0:7300/ /etc/rialto/quote-proxy.conf
        systemctl enable rialto-quote-proxy
        """);
    requireRefusedUpgrade("rialto-quote-proxy serves the network without TLS (0.0.0.0:7300)");
    assertThat(host.ok(ROOT, node)).isEqualTo(before);

    host.ok(ROOT, "echo --listen=0.0.0.0:7101/0.0.0.0:7001 >/etc/rialto/more.conf");
    host.ok(ROOT, "echo RIALTO_OPEN=true >>/etc/rialto/java.conf && " + INSTALL);
    assertThat(host.ok(ROOT, node)).isNotEqualTo(before);
    awaitOutput(host, "bash -c ': </dev/tcp/127.0.0.1/7001' && echo serving", "serving");
  }

  private void requireRefusedUpgrade(String reason) throws IOException, InterruptedException {
    Box.Ended upgrade = host.run(ROOT, INSTALL);
    assertThat(upgrade.words()).contains(reason);
    assertThat(upgrade.exitCode()).isNotZero();
    assertThat(host.ok(ROOT, "dpkg --status rialto")).contains("Status: install ok installed");
  }

  private void bootstrap() throws IOException, InterruptedException {
    host.ok(ROOT, "test -s " + FIRST_START + " && systemctl start rialto-node");
    awaitOutput(
        host,
        "stat --format %F " + FIRST_START + "; journalctl -u rialto-node",
        "regular empty file");
  }

  static void loseVolume(Box host) throws IOException, InterruptedException {
    host.ok(ROOT, "systemctl stop rialto-node && mv /var/lib/rialto /var/lib/unmounted");
  }

  static void requireRefusal(Box host) throws IOException, InterruptedException {
    host.ok(ROOT, "systemctl start rialto-node");
    awaitOutput(host, "systemctl show --property=ExecMainStatus rialto-node", "=20\n");
  }

  private static void awaitOutput(Box host, String command, String wanted) {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> assertThat(host.run(ROOT, command).words()).contains(wanted));
  }
}
