package dev.millrace.server.login;

import dev.millrace.rows.Lasting;
import dev.millrace.server.config.LoginSettings;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.KafkaThread;
import org.apache.kafka.common.utils.Time;

/** Runs {@link Logins} with real threads and time. The threads bound the CPU that wrong passwords can take. Thread-safe. */
public final class LoginThreads implements AutoCloseable {

    private static final int THREADS = 2;
    private static final int WAITING_MAX = 128;

    private final ThreadPoolExecutor strangers = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(WAITING_MAX),
            task -> KafkaThread.daemon("http-login", task));

    /** Has at most one task for each credential that was right. */
    private final ScheduledThreadPoolExecutor known =
            new ScheduledThreadPoolExecutor(THREADS, task -> KafkaThread.daemon("http-login-recheck", task));

    private final Logins logins;

    public LoginThreads(Users users, LoginSettings settings) {
        logins = new Logins(users, settings, Time.SYSTEM::hiResClockMs, strangers, known);
        strangers.allowCoreThreadTimeOut(true);
        var unused = known.scheduleWithFixedDelay(new Lasting(logins::removeUnused), 1, 1, TimeUnit.MINUTES);
    }

    public Logins logins() {
        return logins;
    }

    @Override
    public void close() {
        strangers.shutdownNow();
        known.shutdownNow();
    }
}
