package io.rialto.node.application;

import io.rialto.node.machine.chassis.Standing;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A part of the state that every node keeps in its heap, and the share of the heap that it may
 * take.
 *
 * @param what it holds, in the plural
 * @param isGrownBy asked only while the share is used up, so it may read a few rows
 * @param advice what a refused caller can do
 * @param <C> the commands that can add to it
 */
public record HeapShare<C>(
    String what,
    int percent,
    ToLongFunction<Standing> bytes,
    Predicate<C> isGrownBy,
    String advice) {}
