package dev.millrace.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;

/** An issuer of OAuth tokens for tests. Both issuers give their key the same id. Thread-safe. */
public final class TestTokens {

    public static final TestTokens TRUSTED = new TestTokens();
    public static final TestTokens FOREIGN = new TestTokens();

    public static final String ISSUER = "https://issuer.test";
    public static final String AUDIENCE = "millrace";

    private final KeyPair keys;

    private TestTokens() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            keys = generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the public key as a JSON Web Key Set. */
    public String jwks() {
        ECPublicKey key = (ECPublicKey) keys.getPublic();
        return "{\"keys\":[{\"kty\":\"EC\",\"crv\":\"P-256\",\"kid\":\"test\",\"x\":\"%s\",\"y\":\"%s\"}]}"
                .formatted(
                        coordinate(key.getW().getAffineX()),
                        coordinate(key.getW().getAffineY()));
    }

    /** Writes {@link #jwks} into the folder, and returns the value for sasl.oauthbearer.jwks.endpoint.url. */
    public String jwksUrl(Path folder) {
        try {
            return Files.writeString(folder.resolve("jwks.json"), jwks())
                    .toUri()
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a token that is valid for an hour. */
    public String token(String user) {
        return token(user, AUDIENCE, Duration.ofHours(1));
    }

    public String expiredToken(String user) {
        return token(user, AUDIENCE, Duration.ofHours(-1));
    }

    public String token(String user, String audience, Duration left) {
        String content = encode("{\"alg\":\"ES256\",\"kid\":\"test\"}") + "." + claims(user, audience, left);
        try {
            Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
            signature.initSign(keys.getPrivate());
            signature.update(content.getBytes(UTF_8));
            return content + "." + encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a token with valid claims and the algorithm "none". */
    public static String unsignedToken(String user) {
        return encode("{\"alg\":\"none\"}") + "." + claims(user, AUDIENCE, Duration.ofHours(1)) + ".";
    }

    private static String claims(String user, String audience, Duration left) {
        Instant expiry = Instant.now().plus(left);
        Instant issued = left.isNegative() ? expiry.minusSeconds(60) : Instant.now();
        return encode("{\"sub\":\"%s\",\"iss\":\"%s\",\"aud\":\"%s\",\"iat\":%d,\"exp\":%d}"
                .formatted(user, ISSUER, audience, issued.getEpochSecond(), expiry.getEpochSecond()));
    }

    private static String coordinate(BigInteger value) {
        return encode(HexFormat.of().parseHex("%064x".formatted(value)));
    }

    private static String encode(String text) {
        return encode(text.getBytes(UTF_8));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
