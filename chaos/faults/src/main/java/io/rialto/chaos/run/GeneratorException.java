package io.rialto.chaos.run;

/** A custom state machine's model has thrown while it made the workload: there is no verdict. */
public final class GeneratorException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  GeneratorException(String method, Throwable cause) {
    super("the model's " + method + " failed, so the run has no verdict", cause);
  }
}
