/**
 * A bookstore on Rialto's nodes (examples/bookstore/README.md). {@code Bookstore} is all that nodes
 * run, {@code BookstoreModel} all that chaos runs need; the rest is a front end, a client like any
 * other.
 */
package io.rialto.bookstore;
