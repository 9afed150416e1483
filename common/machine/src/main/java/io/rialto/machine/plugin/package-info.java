/**
 * How nodes, verbs and the checker get a machine out of its jar. It must run none of the machine's
 * rules.
 */
package io.rialto.machine.plugin;
