package dev.millrace.connect.task.source;

import dev.millrace.connect.task.error.SourceLetters;

/** The dead letter queue of a source. The task's own producer writes the letters, in place of the failed records. */
public record SourceDeadLetters(SourceLetters letters, ProduceCheck check, LetterOrder order) {}
