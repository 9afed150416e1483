package io.rialto.admin.cluster;

import io.rialto.client.cli.ClusterFile;
import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The calm prices of {@code cluster up --prices market}. Their seed has another name than a {@link
 * Contest}'s, so that neither cluster is taken for the other. It outlives a change of source, so
 * the same prices continue after a change back.
 */
public record MarketPrices(ClusterFile cluster) {

  /** No backup holds it. */
  public Path seedFile() {
    return Path.of(cluster.quoteProxy().data(), "market-seed");
  }

  /** Whether the stored settings name these prices; false also if they cannot be read. */
  public boolean areChosen() {
    try {
      return PriceSettings.of(cluster).isMarket();
    } catch (ClusterException unknown) {
      // Whoever starts the proxy reports that.
      return false;
    }
  }

  /**
   * Makes sure that there is a seed, and never replaces one.
   *
   * @param mayBegin whether the user has asked for these prices, so that new ones will do
   */
  public void requireSeed(boolean mayBegin, Consumer<String> progress) throws IOException {
    if (mayBegin && !Files.exists(seedFile())) {
      DurableFiles.createPrivateDirectory(seedFile().getParent());
      SeedFile.create(seedFile());
      if (StoredCluster.hasData(cluster)) {
        progress.accept(
            "the market begins with new prices; shares and orders from earlier prices stay");
      }
    }
    if (!SeedFile.isWellFormed(seedFile())) {
      throw new ClusterException(
          seedFile()
              + " is missing or damaged: restore your copy of it, or delete it and give --prices"
              + " market to begin with new prices");
    }
  }
}
