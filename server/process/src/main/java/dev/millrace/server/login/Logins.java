package dev.millrace.server.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.MessageDigests;
import dev.millrace.server.config.LoginSettings;
import dev.millrace.server.login.LoginThrottle.Source;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.apache.kafka.common.cache.Cache;
import org.apache.kafka.common.cache.LRUCache;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the accepted credentials and the sessions, and has each credential verified again when its result is too old. No method
 * blocks; a future fails with a {@link Denial}. Thread-safe.
 */
public final class Logins {

    static final int ACCEPTED_MAX = 4_096;
    static final long UNUSED_MS_MAX = 5 * 60_000;

    /** A failure answers further requests with the same credential for this long. */
    static final long FAILURE_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(Logins.class);

    private static final int ATTEMPTS_MAX = 512;
    private static final long QUEUED_MS_MAX = 10_000;
    private static final int RANDOM_BYTES = 32;
    private static final int IPV6_NETWORK_BYTES = 8;
    private static final String BUSY = "Too many logins are being verified: try again later";

    /** A verification, running or finished. */
    private record Check(CompletableFuture<Login> result, long startedMs) {

        boolean answers(long nowMs, long successMs) {
            return !result.isDone() || nowMs - startedMs < (result.isCompletedExceptionally() ? FAILURE_MS : successMs);
        }
    }

    private static final class Accepted {
        final Login login;
        Check check;
        long usedMs;

        Accepted(Login login, long verifiedMs) {
            this.login = login;
            this.check = new Check(CompletableFuture.completedFuture(login), verifiedMs);
            this.usedMs = verifiedMs;
        }
    }

    private final Users users;
    private final LoginSettings settings;
    private final LongSupplier clockMs;
    private final Executor strangers;
    private final Executor known;
    private final SecureRandom random = new SecureRandom();
    private final String salt = randomText();
    private final LoginThrottle throttle = new LoginThrottle();
    private final Sessions sessions;

    /** By digest. The least recently used comes first. */
    private final Map<String, Accepted> accepted = new LinkedHashMap<>(16, 0.75f, true);

    /** By digest. Apart from the accepted ones, so that wrong passwords displace none of those. */
    private final Cache<String, Check> attempts = new LRUCache<>(ATTEMPTS_MAX);

    /**
     * Creates the logins.
     *
     * @param clockMs never goes back
     * @param strangers verifies new credentials, and may reject a task
     * @param known verifies credentials that were right before. A flood of wrong ones does not delay it.
     */
    public Logins(Users users, LoginSettings settings, LongSupplier clockMs, Executor strangers, Executor known) {
        this.users = users;
        this.settings = settings;
        this.clockMs = clockMs;
        this.strangers = strangers;
        this.known = known;
        this.sessions = new Sessions(settings.sessionIdleMsMax(), settings.sessionAgeMsMax());
    }

    public LoginSettings settings() {
        return settings;
    }

    /** Verifies the credential of a request. */
    public synchronized CompletableFuture<Login> logIn(Credential credential, InetAddress from) {
        if (credential instanceof Credential.Password password && !password.isWellFormed()) {
            return CompletableFuture.failedFuture(Denial.wrongPassword());
        }
        long nowMs = clockMs.getAsLong();
        String digest = digest(credential);
        boolean isAccepted = accepted.containsKey(digest);
        String user = credential instanceof Credential.Password password ? password.user() : null;
        if (credential instanceof Credential.Certificate || (isAccepted && user == null)) {
            return verifyKnown(credential, digest, nowMs);
        }
        // The wait holds for an accepted password too. Otherwise the cache would answer guesses at any rate.
        var source = new Source(user, network(from));
        long waitMs = throttle.waitMs(source, nowMs);
        if (waitMs > 0) {
            return CompletableFuture.failedFuture(Denial.delayed(waitMs));
        }
        if (isAccepted) {
            throttle.onSuccess(source);
            return verifyKnown(credential, digest, nowMs);
        }
        return attempt(digest, nowMs).orElseGet(() -> {
            boolean counted = throttle.onAttempt(source, digest, nowMs);
            return begin(credential, digest, nowMs, strangers, () -> {
                throttle.refund(source, counted);
                throttle.onSuccess(source);
            });
        });
    }

    /** Opens a session for a password that has just been accepted, and returns its id. */
    public synchronized String openSession(Credential.Password credential) {
        String id = randomText();
        sessions.open(id, credential, clockMs.getAsLong());
        return id;
    }

    /**
     * Verifies the credential of a session; empty when the session has ended.
     *
     * @param idleMs the time since the user's last input
     */
    public synchronized Optional<CompletableFuture<Login>> resume(String sessionId, long idleMs) {
        long nowMs = clockMs.getAsLong();
        return sessions.use(sessionId, idleMs, nowMs)
                .map(credential -> verifyKnown(credential, digest(credential), nowMs));
    }

    public synchronized void closeSession(String id) {
        sessions.close(id).ifPresent(credential -> forget(digest(credential)));
    }

    /** Forgets the secrets that are no longer in use. */
    public synchronized void removeUnused() {
        long nowMs = clockMs.getAsLong();
        sessions.removeExpired(nowMs);
        List<String> unused = accepted.entrySet().stream()
                .filter(entry -> nowMs - entry.getValue().usedMs >= UNUSED_MS_MAX)
                .map(Map.Entry::getKey)
                .toList();
        unused.forEach(this::forget);
    }

    private CompletableFuture<Login> verifyKnown(Credential credential, String digest, long nowMs) {
        Accepted entry = accepted.get(digest);
        if (entry == null) {
            return attempt(digest, nowMs).orElseGet(() -> begin(credential, digest, nowMs, known, () -> {}));
        }
        entry.usedMs = nowMs;
        if (!entry.check.answers(nowMs, settings.recheckMs())) {
            Login login = entry.login;
            entry.check = new Check(
                    verify(credential, login.account(), nowMs, known).thenApply(account -> {
                        login.update(account);
                        return login;
                    }),
                    nowMs);
        }
        return entry.check.result();
    }

    private Optional<CompletableFuture<Login>> attempt(String digest, long nowMs) {
        return Optional.ofNullable(attempts.get(digest))
                .filter(check -> check.answers(nowMs, 0))
                .map(Check::result);
    }

    private CompletableFuture<Login> begin(
            Credential credential, String digest, long nowMs, Executor executor, Runnable onAccepted) {
        CompletableFuture<Login> result = verify(credential, null, nowMs, executor)
                .thenApply(account -> accept(new Login(credential, account), digest, nowMs, onAccepted));
        attempts.put(digest, new Check(result, nowMs));
        return result;
    }

    private synchronized Login accept(Login login, String digest, long verifiedMs, Runnable onAccepted) {
        onAccepted.run();
        attempts.remove(digest);
        forget(digest);
        if (accepted.size() >= ACCEPTED_MAX) {
            forget(accepted.keySet().iterator().next());
        }
        accepted.put(digest, new Accepted(login, verifiedMs));
        return login;
    }

    private CompletableFuture<Account> verify(
            Credential credential, @Nullable Account before, long queuedMs, Executor executor) {
        try {
            return CompletableFuture.supplyAsync(() -> ask(credential, before, queuedMs), executor);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(Denial.unavailable(BUSY));
        }
    }

    private Account ask(Credential credential, @Nullable Account before, long queuedMs) {
        if (clockMs.getAsLong() - queuedMs > QUEUED_MS_MAX) {
            throw Denial.unavailable(BUSY);
        }
        try {
            return users.verify(credential, before);
        } catch (Denial denial) {
            if (denial.kind() == Denial.Kind.REFUSED) {
                revoke(credential);
            }
            throw denial;
        } catch (RuntimeException e) {
            LOG.error("A login could not be verified", e);
            throw Denial.unavailable("The login can't be verified: the server's log has the cause");
        }
    }

    private synchronized void revoke(Credential credential) {
        sessions.closeAll(credential);
        forget(digest(credential));
    }

    private void forget(String digest) {
        Accepted entry = accepted.remove(digest);
        if (entry != null) {
            entry.login.end();
        }
    }

    /** Maps compare digests, because the time that a comparison takes would tell something about a secret. */
    private String digest(Credential credential) {
        String text;
        if (credential instanceof Credential.Password password) {
            text = password.user() + "\0" + password.password();
        } else if (credential instanceof Credential.Token token) {
            text = token.text();
        } else {
            text = ((Credential.Certificate) credential).principal().toString();
        }
        byte[] salted = (salt + credential.kind() + text).getBytes(UTF_8);
        return Base64.getEncoder().encodeToString(MessageDigests.sha256().digest(salted));
    }

    private String randomText() {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** One machine may have all addresses of an IPv6 network. */
    private static String network(InetAddress address) {
        return address instanceof Inet6Address
                ? HexFormat.of().formatHex(address.getAddress(), 0, IPV6_NETWORK_BYTES)
                : address.getHostAddress();
    }
}
