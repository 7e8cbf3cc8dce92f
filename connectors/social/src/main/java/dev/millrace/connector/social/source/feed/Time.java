package dev.millrace.connector.social.source.feed;

/** The clock, and waiting for it. */
public interface Time {

    long nowMs();

    void sleep(long ms) throws InterruptedException;
}
