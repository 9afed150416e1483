package io.rialto.chaos.cluster;

import io.rialto.admin.cluster.Site;

/** A site whose network can be partitioned and delayed. */
interface NetworkSite extends Site {

  Network network();
}
