/**
 * How node processes start, halt, repair themselves and are restored. Each test decides which nodes
 * run and with which options. None starts a quote proxy or a console.
 */
package io.rialto.chaos.node;
