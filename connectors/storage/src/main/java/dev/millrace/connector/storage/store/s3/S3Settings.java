package dev.millrace.connector.storage.store.s3;

import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.types.Password;
import org.jspecify.annotations.Nullable;

/** The settings for S3, with the names of Confluent's S3 sink. Loads no class of the SDK. Immutable. */
public final class S3Settings {

    static final String URL = "store.url";
    static final String REGION = "s3.region";
    static final String KEY_ID = "aws.access.key.id";
    static final String SECRET_KEY = "aws.secret.access.key";
    static final String SESSION_TOKEN = "aws.session.token";
    static final String PATH_STYLE = "s3.path.style.access.enabled";
    static final String PART_SIZE = "s3.part.size";
    static final String RETRIES = "s3.part.retries";
    static final String BACKOFF_MS = "s3.retry.backoff.ms";
    static final String TIMEOUT_MS = "s3.timeout.ms";
    static final String ENCRYPTION = "s3.ssea.name";
    static final String KMS_KEY = "s3.sse.kms.key.id";
    static final String ACL = "s3.acl.canned";
    static final String CONDITIONAL_WRITES = "enable.conditional.writes";

    private static final Pattern ENDPOINT =
            Pattern.compile("(?i)https?://([a-z0-9.-]+|\\[[0-9a-f:]+])(:\\d{1,5})?(/[\\w./-]*)?");

    private final AbstractConfig settings;

    /** @throws SettingException when settings don't fit each other */
    public S3Settings(AbstractConfig settings) {
        this.settings = settings;
        String url = text(URL);
        if (url != null && !ENDPOINT.matcher(url).matches()) {
            throw new SettingException(URL, "expected an address without a login, such as http://localhost:9000");
        }
        if ((text(KEY_ID) == null) != secretKey().isEmpty()) {
            throw SettingException.of(
                    secretKey().isEmpty() ? SECRET_KEY : KEY_ID,
                    "is missing: set both {aws.access.key.id} and {aws.secret.access.key}, or neither");
        }
        if (text(KMS_KEY) != null && !String.valueOf(text(ENCRYPTION)).startsWith("aws:kms")) {
            throw SettingException.of(KMS_KEY, "needs {s3.ssea.name=aws:kms}");
        }
    }

    public static ConfigDef define(ConfigDef definition) {
        return definition
                .define(
                        URL,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.LOW,
                        "The address of a store that is compatible with S3. By default that in AWS_ENDPOINT_URL, else Amazon's.")
                .define(
                        REGION,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.LOW,
                        "The bucket's region. By default that in AWS_REGION or in the profile, else us-east-1.")
                .define(
                        KEY_ID,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.LOW,
                        "The id of an access key. Without it, the usual chain of credentials applies.")
                .define(SECRET_KEY, ConfigDef.Type.PASSWORD, null, Importance.LOW, "The secret of the access key.")
                .define(
                        SESSION_TOKEN,
                        ConfigDef.Type.PASSWORD,
                        null,
                        Importance.LOW,
                        "The session token of a temporary access key.")
                .define(
                        PATH_STYLE,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        Importance.LOW,
                        "Whether requests have the bucket in their path instead of in the host's name.")
                .define(
                        PART_SIZE,
                        ConfigDef.Type.INT,
                        8 << 20,
                        ConfigDef.Range.between(5 << 20, 1 << 30),
                        Importance.LOW,
                        "The size of an upload's parts in bytes. A file is finished at 9,000 parts.")
                .define(
                        RETRIES,
                        ConfigDef.Type.INT,
                        3,
                        ConfigDef.Range.between(0, 1000),
                        Importance.LOW,
                        "The retries of a request. After them, the worker repeats the task's call.")
                .define(
                        BACKOFF_MS,
                        ConfigDef.Type.INT,
                        200,
                        ConfigDef.Range.atLeast(1),
                        Importance.LOW,
                        "The longest pause before the first retry, in milliseconds. It doubles with each further one.")
                .define(
                        TIMEOUT_MS,
                        ConfigDef.Type.INT,
                        30_000,
                        ConfigDef.Range.atLeast(1),
                        Importance.LOW,
                        "The longest silence of the store, in milliseconds. A whole request may take ten times as long.")
                .define(
                        ENCRYPTION,
                        ConfigDef.Type.STRING,
                        "",
                        ConfigDef.ValidString.in("", "AES256", "aws:kms", "aws:kms:dsse"),
                        Importance.LOW,
                        "The encryption of new objects: AES256, aws:kms or aws:kms:dsse. By default the bucket's.")
                .define(KMS_KEY, ConfigDef.Type.STRING, null, Importance.LOW, "The key for aws:kms.")
                .define(
                        ACL,
                        ConfigDef.Type.STRING,
                        null,
                        Importance.LOW,
                        "The canned ACL of new objects, such as bucket-owner-full-control.")
                .define(
                        CONDITIONAL_WRITES,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        Importance.LOW,
                        "Whether a sink writes its manifests with If-Match. Turn it off only for a store that refuses that.");
    }

    /** Returns null for an empty setting. */
    @Nullable
    String text(String setting) {
        return SettingValues.text(settings, setting);
    }

    int number(String setting) {
        return settings.getInt(setting);
    }

    boolean flag(String setting) {
        return settings.getBoolean(setting);
    }

    String secretKey() {
        return secret(SECRET_KEY);
    }

    String secret(String setting) {
        Password secret = settings.getPassword(setting);
        return secret == null ? "" : secret.value();
    }
}
