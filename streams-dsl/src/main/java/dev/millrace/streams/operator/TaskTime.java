package dev.millrace.streams.operator;

/**
 * The time that the processors of a task share.
 *
 * @param streamTime moves with each input record of the task, before the record is processed
 * @param onStreamTime run after each input record
 * @param onWallClock run before each step
 */
public record TaskTime(EventClock streamTime, Punctuations onStreamTime, Punctuations onWallClock) {}
