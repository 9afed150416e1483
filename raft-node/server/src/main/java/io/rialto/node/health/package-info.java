/**
 * What a node says about itself: liveness and readiness on the health port, its problems, and how
 * busy and full its host is.
 *
 * <p>It only reports. Neither the state machine nor the store may import it.
 */
package io.rialto.node.health;
