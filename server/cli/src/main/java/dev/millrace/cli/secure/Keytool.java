package dev.millrace.cli.secure;

import dev.millrace.server.UserError;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/**
 * Makes keys and certificates with Java's keytool, since Java has no API for the latter. They pass through a temporary key store
 * whose random password only the child's environment has.
 */
final class Keytool {

    private static final String SIGNER = "signer";
    private static final String ALIAS = "new";
    private static final String PASSWORD_VARIABLE = "MILLRACE_STORE_PASSWORD";

    private Keytool() {}

    /**
     * Makes a key on the curve P-256, which all clients and browsers support.
     *
     * @param signer null for a self-signed certificate
     * @param options keytool's options for the subject, the validity and the extensions
     */
    static Credential generate(@Nullable Credential signer, List<String> options) throws IOException {
        Path folder = Files.createTempDirectory("millrace-");
        Path file = folder.resolve("keys.p12");
        String password = Passwords.generate();
        char[] letters = password.toCharArray();
        try {
            List<String> arguments = new ArrayList<>(options);
            if (signer != null) {
                KeyStore store = KeyStore.getInstance("PKCS12");
                store.load(null, null);
                store.setKeyEntry(SIGNER, signer.key(), letters, new Certificate[] {signer.certificate()});
                try (OutputStream out = Files.newOutputStream(file)) {
                    store.store(out, letters);
                }
                arguments.addAll(List.of("-signer", SIGNER));
            }
            run(file, password, arguments);
            KeyStore made = KeyStore.getInstance(file.toFile(), letters);
            return new Credential(
                    (PrivateKey) made.getKey(ALIAS, letters), (X509Certificate) made.getCertificate(ALIAS));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java lacks a standard algorithm", e);
        } finally {
            Files.deleteIfExists(file);
            Files.delete(folder);
        }
    }

    private static void run(Path store, String password, List<String> arguments) throws IOException {
        Path program = Path.of(System.getProperty("java.home"), "bin", "keytool");
        if (!Files.isExecutable(program)) {
            throw new UserError("certificates need " + program + ": name a complete JRE in MILLRACE_JAVA_HOME");
        }
        List<String> command = new ArrayList<>(List.of(program.toString(), "-J-XX:TieredStopAtLevel=1", "-genkeypair"));
        command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1", "-sigalg", "SHA256withECDSA"));
        command.addAll(List.of("-alias", ALIAS, "-storetype", "PKCS12", "-keystore", store.toString()));
        command.addAll(List.of("-storepass:env", PASSWORD_VARIABLE));
        command.addAll(arguments);
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put(PASSWORD_VARIABLE, password);
        Process keytool = builder.start();
        try {
            keytool.getOutputStream().close(); // A question must fail, not wait.
            String output = new String(keytool.getInputStream().readAllBytes(), Charset.defaultCharset());
            if (keytool.waitFor() != 0) {
                throw new UserError(program + " has failed: " + output.strip());
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } finally {
            keytool.destroy();
        }
    }
}
