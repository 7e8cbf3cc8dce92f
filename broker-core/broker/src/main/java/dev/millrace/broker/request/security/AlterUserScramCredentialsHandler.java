package dev.millrace.broker.request.security;

import dev.millrace.broker.metadata.command.AlterScramCredentials;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.rule.AdminHandler;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnacceptableCredentialException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterUserScramCredentialsRequest;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.jspecify.annotations.Nullable;

/**
 * Handles AlterUserScramCredentials (key 51). Stores only keys derived from the salted password, with which an attacker
 * can't log in (RFC 5802).
 */
record AlterUserScramCredentialsHandler(BrokerContext context)
        implements AdminHandler<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponseData> {

    private static final int ITERATIONS_MAX = 16_384;

    @Override
    public ApiKeys key() {
        return ApiKeys.ALTER_USER_SCRAM_CREDENTIALS;
    }

    @Override
    public void handle(
            ApiRequest<AlterUserScramCredentialsRequest> request,
            ResponseCallback<AlterUserScramCredentialsResponseData> callback) {
        AlterUserScramCredentialsRequestData wanted = request.body().data();
        List<AlterScramCredentials.Change> changes = new ArrayList<>();
        for (ScramCredentialDeletion deletion : wanted.deletions()) {
            changes.add(change(deletion.name(), deletion.mechanism(), mechanism -> null));
        }
        for (ScramCredentialUpsertion upsertion : wanted.upsertions()) {
            changes.add(change(upsertion));
        }
        context.metadata()
                .submit(new AlterScramCredentials(
                        List.copyOf(changes),
                        new MappedCallback<>(callback, AlterUserScramCredentialsHandler::response)));
    }

    static AlterScramCredentials.Change change(ScramCredentialUpsertion upsertion) {
        return change(upsertion.name(), upsertion.mechanism(), mechanism -> credential(upsertion, mechanism));
    }

    private static AlterScramCredentials.Change change(
            String user, byte mechanismId, Function<ScramMechanism, @Nullable String> credential) {
        try {
            ScramMechanism mechanism = mechanism(user, mechanismId);
            return new AlterScramCredentials.Change(user, mechanism.mechanismName(), credential.apply(mechanism), null);
        } catch (ApiException fault) {
            return new AlterScramCredentials.Change(user, "", null, fault);
        }
    }

    private static ScramMechanism mechanism(String user, byte id) {
        if (user.isEmpty()) {
            throw new UnacceptableCredentialException("The user name is empty.");
        }
        ScramMechanism mechanism = ScramMechanism.fromType(id);
        if (mechanism == ScramMechanism.UNKNOWN) {
            throw new UnsupportedSaslMechanismException("Unknown SCRAM mechanism " + id + ".");
        }
        return mechanism;
    }

    private static String credential(ScramCredentialUpsertion upsertion, ScramMechanism mechanism) {
        org.apache.kafka.common.security.scram.internals.ScramMechanism known =
                org.apache.kafka.common.security.scram.internals.ScramMechanism.forMechanismName(
                        mechanism.mechanismName());
        if (upsertion.iterations() < known.minIterations() || upsertion.iterations() > ITERATIONS_MAX) {
            throw new UnacceptableCredentialException("iterations=" + upsertion.iterations() + ": expected from "
                    + known.minIterations() + " to " + ITERATIONS_MAX);
        }
        try {
            ScramFormatter formatter = new ScramFormatter(known);
            ScramCredential credential = new ScramCredential(
                    upsertion.salt(),
                    formatter.storedKey(formatter.clientKey(upsertion.saltedPassword())),
                    formatter.serverKey(upsertion.saltedPassword()),
                    upsertion.iterations());
            return ScramCredentialUtils.credentialToString(credential);
        } catch (GeneralSecurityException e) {
            throw new UnacceptableCredentialException("The salted password can't be used: " + e.getMessage());
        }
    }

    private static AlterUserScramCredentialsResponseData response(List<AlterScramCredentials.Outcome> outcomes) {
        AlterUserScramCredentialsResponseData response = new AlterUserScramCredentialsResponseData();
        for (AlterScramCredentials.Outcome outcome : outcomes) {
            AlterUserScramCredentialsResult result = result(outcome.user());
            if (outcome.error() != null) {
                result.setErrorCode(Errors.forException(outcome.error()).code())
                        .setErrorMessage(outcome.error().getMessage());
            }
            response.results().add(result);
        }
        return response;
    }

    private static AlterUserScramCredentialsResult result(String user) {
        return new AlterUserScramCredentialsResult().setUser(user).setErrorMessage(null);
    }
}
