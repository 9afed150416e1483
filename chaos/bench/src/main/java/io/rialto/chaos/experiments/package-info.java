/**
 * Experiments: what the quote cache saves, where a command's time goes, what each process consumes,
 * and what hedged requests to a slow source gain. Each runs on temporary clusters of real
 * processes.
 *
 * <p>The JSON fields named {@code published...} are constants without a verifiable source. They are
 * kept for compatibility, and must not appear in text, charts or verdicts.
 */
package io.rialto.chaos.experiments;
