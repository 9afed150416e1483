/**
 * How nodes, verbs and the checker get a machine out of its jar. It also has the limits that nodes
 * and unit tests share. It is not meant for a service's own code.
 */
package io.rialto.machine.plugin;
