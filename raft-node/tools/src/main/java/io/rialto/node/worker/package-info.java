/** What the main methods of the tools share. Imports none of the tools. */
package io.rialto.node.worker;
