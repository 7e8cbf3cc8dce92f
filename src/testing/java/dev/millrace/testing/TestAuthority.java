package dev.millrace.testing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A certificate authority for tests. Each certificate costs a run of keytool, so all tests of a JVM share them. Thread-safe. */
public final class TestAuthority {

    public static final TestAuthority TRUSTED = new TestAuthority("CN=Trusted authority");
    public static final TestAuthority FOREIGN = new TestAuthority("CN=Foreign authority");

    /** Protects every key store. */
    public static final String PASSWORD = "test-store-password";

    private static final String AUTHORITY = "authority";
    private static final String KEY = "key";
    private static final String LOOPBACK = "dns:localhost,ip:127.0.0.1";

    /**
     * A key and its certificate, for a server or a client.
     *
     * @param pem has the unencrypted key and the chain
     * @param keyStore has the same as PKCS12
     * @param authority the issuer's certificate, as PEM
     */
    public record Identity(Path pem, Path keyStore, Path authority) {

        /** Returns Kafka's settings to present this certificate and to trust its issuer. */
        public Map<String, String> settings() {
            return Map.of(
                    "ssl.keystore.type",
                    "PEM",
                    "ssl.keystore.location",
                    pem.toString(),
                    "ssl.truststore.type",
                    "PEM",
                    "ssl.truststore.location",
                    authority.toString());
        }
    }

    private final String name;
    private final Map<List<String>, Identity> issued = new HashMap<>();
    private Path folder;

    private TestAuthority(String name) {
        this.name = name;
    }

    /** Returns a certificate for localhost and 127.0.0.1, with a subject such as {@code CN=node}. */
    public Identity issue(String subject) {
        return issue(subject, LOOPBACK);
    }

    /** @param hosts as for keytool: {@code dns:example.test,ip:127.0.0.2} */
    public Identity issue(String subject, String hosts) {
        return issue(List.of("-dname", subject, "-ext", "san=" + hosts, "-startdate", "-1d", "-validity", "365"));
    }

    public Identity issueExpired(String subject) {
        return issue(List.of("-dname", subject, "-ext", "san=" + LOOPBACK, "-startdate", "-3d", "-validity", "1"));
    }

    private synchronized Identity issue(List<String> options) {
        return issued.computeIfAbsent(options, same -> {
            try {
                return create(options);
            } catch (IOException | GeneralSecurityException | InterruptedException e) {
                throw new IllegalStateException("No certificate for " + options, e);
            }
        });
    }

    private Identity create(List<String> options) throws IOException, GeneralSecurityException, InterruptedException {
        if (folder == null) {
            folder = Files.createTempDirectory(
                    Files.createDirectories(Path.of("target").toAbsolutePath()), "certificates-");
            generate(
                    folder.resolve("authority.p12"),
                    AUTHORITY,
                    List.of("-dname", name, "-ext", "bc:c", "-startdate", "-9d", "-validity", "400"));
        }
        Path file = Files.copy(folder.resolve("authority.p12"), folder.resolve(issued.size() + ".p12"));
        List<String> signed = new ArrayList<>(options);
        signed.addAll(List.of("-signer", AUTHORITY));
        generate(file, KEY, signed);

        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        String authority = pem("CERTIFICATE", store.getCertificate(AUTHORITY).getEncoded());
        String own =
                pem("PRIVATE KEY", store.getKey(KEY, PASSWORD.toCharArray()).getEncoded())
                        + pem("CERTIFICATE", store.getCertificate(KEY).getEncoded());
        store.deleteEntry(AUTHORITY);
        try (var out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        return new Identity(
                Files.writeString(folder.resolve(issued.size() + ".pem"), own + authority),
                file,
                Files.writeString(folder.resolve(issued.size() + "-authority.pem"), authority));
    }

    private static void generate(Path store, String alias, List<String> options)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair"));
        command.addAll(
                List.of("-keyalg", "EC", "-alias", alias, "-keystore", store.toString(), "-storepass", PASSWORD));
        command.addAll(options);
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes(), US_ASCII);
        if (keytool.waitFor() != 0) {
            throw new IOException(output);
        }
    }

    private static String pem(String label, byte[] der) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n";
    }
}
