package dev.millrace.connector.storage.store.s3;

import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.StoreException;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.rows.Causes;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.Set;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Translates the SDK's failures: a missing file, a store that may recover, or a mistake with its remedy. */
final class S3Failures {

    /** The store has got only a part of the request, or the credentials are about to be renewed. */
    private static final Set<String> TRANSIENT_CODES =
            Set.of("RequestTimeout", "IncompleteBody", "BadDigest", "ExpiredToken");

    private static final Set<String> WRONG_KEY_CODES = Set.of("InvalidAccessKeyId", "SignatureDoesNotMatch");

    private S3Failures() {}

    static IOException ofStore(Location subject, AwsServiceException failure) {
        int status = failure.statusCode();
        AwsErrorDetails details = failure.awsErrorDetails();
        String code = details == null ? "" : Objects.toString(details.errorCode(), "");
        String answer = Printable.line((subject + ": the store answers " + status + " " + code).strip());
        String explained = details == null || details.errorMessage() == null
                ? answer
                : answer + ": " + Printable.line(details.errorMessage());
        if (code.equals("NoSuchBucket")) {
            return new StoreException(subject + ": the bucket does not exist; create it, or correct its name", failure);
        }
        if (WRONG_KEY_CODES.contains(code)) {
            return new StoreException(
                    Code.ACCESS_DENIED.of("{}; check the access key and its secret", answer), failure);
        }
        if (code.equals("InvalidObjectState")) {
            return new StoreException(answer + "; the object is archived: restore it, or leave it out", failure);
        }
        if (status == 403 && explained.contains("kms:")) {
            return new StoreException(answer + "; grant kms:Decrypt and kms:GenerateDataKey on its key", failure);
        }
        return switch (status) {
            case 404 -> new NoSuchFileException(subject.toString());
            case 401, 403 ->
                new StoreException(
                        Code.ACCESS_DENIED.of("{}; check the credentials and their rights", answer), failure);
            case 301, 307 ->
                new StoreException(
                        Code.INVALID_SETTING.of("{}; set {s3.region} to the bucket's region", answer), failure);
            case 501 ->
                new StoreException(
                        Code.INVALID_SETTING.of(
                                "{}; check the s3.* settings, or for a store without If-Match set {enable.conditional.writes=false}",
                                explained),
                        failure);
            // After a conflict, the repeated call reads the object again.
            case 408, 409, 412, 429 -> new UnavailableException(answer, failure);
            default ->
                status >= 500 || status == 200 || TRANSIENT_CODES.contains(code)
                        ? new UnavailableException(answer, failure)
                        : new StoreException(
                                Code.INVALID_SETTING.of("{}; check {store.url} and the s3.* settings", explained),
                                failure);
        };
    }

    /** Returns whether the store has refused a request because the object has another ETag. */
    static boolean isFailedCondition(StoreException failure) {
        return hasStatus(failure, 412);
    }

    /** Returns whether the store does not know a header of the request. Stores differ in their status for that. */
    static boolean isUnsupported(StoreException failure) {
        return hasStatus(failure, 501) || (hasStatus(failure, 400) && !(failure instanceof UnavailableException));
    }

    private static boolean hasStatus(StoreException failure, int status) {
        return failure.getCause() instanceof AwsServiceException answer && answer.statusCode() == status;
    }

    /** @param hasWorked whether the settings have served for a request, so that missing credentials may come back */
    static IOException ofClient(Location subject, Exception failure, boolean hasWorked) {
        if (!hasWorked && String.valueOf(failure.getMessage()).startsWith("Unable to load credentials")) {
            return new StoreException(
                    Code.ACCESS_DENIED.of(
                            "{}: no credentials were found; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the settings"
                                    + " {aws.access.key.id} and {aws.secret.access.key}",
                            subject),
                    null);
        }
        Throwable cause = Causes.of(failure).reduce(failure, (outer, inner) -> inner);
        return new UnavailableException(
                Code.UNREACHABLE.of(
                        "{} can't be reached ({}); check the network and {store.url}",
                        subject,
                        Printable.line(String.valueOf(cause.getMessage()))),
                failure);
    }
}
