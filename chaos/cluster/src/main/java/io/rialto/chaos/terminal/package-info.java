/** What verbs that take their time have in common: progress on a terminal, marks and colours. */
package io.rialto.chaos.terminal;
