/**
 * The programs' choice of an application, and the main class of a node.
 *
 * <p>The only package that imports both trading and custom state machines.
 */
package io.rialto.node.main;
