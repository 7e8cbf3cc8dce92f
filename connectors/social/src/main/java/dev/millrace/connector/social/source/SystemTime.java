package dev.millrace.connector.social.source;

import dev.millrace.connector.social.source.feed.Time;

/** The machine's clock. */
public final class SystemTime implements Time {

    @Override
    public long nowMs() {
        return System.currentTimeMillis();
    }

    @Override
    public void sleep(long ms) throws InterruptedException {
        Thread.sleep(ms);
    }
}
