/**
 * The program behind {@code ./rialto}: all subcommands, put together. The only code outside {@code
 * chaos} that imports it.
 *
 * <p>Nodes and the quote proxy are programs with class paths of their own. Only {@link
 * io.rialto.launcher.HelpMain} loads their classes, to describe their options.
 */
package io.rialto.launcher;
