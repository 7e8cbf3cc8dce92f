package dev.millrace.console.peers;

import dev.millrace.console.ConsoleContext;

/** A read-only request that one worker answers from its own process. It travels as JSON, as its answer does. */
public interface Question<A> {

    Class<A> answerType();

    /** Answers for this worker alone. A {@code RequestRefusedException} reaches the asking worker with its status. */
    A answer(ConsoleContext here);
}
