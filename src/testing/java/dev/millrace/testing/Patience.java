package dev.millrace.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * The limit of every wait for something that must happen. Only a failing test reaches it, so it is long enough for the
 * slowest machine. JUnit loads this class as a service, which makes the limit the default of {@link Awaitility#await()}.
 */
public final class Patience implements LauncherSessionListener {

    public static final Duration LIMIT = Duration.ofMinutes(2);

    public static final int LIMIT_MS = (int) LIMIT.toMillis();

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(LIMIT);
    }
}
