package dev.millrace.broker.network;

import dev.millrace.broker.peer.ConnectionRefusedException;
import dev.millrace.broker.statemachine.ResponseCallback;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import org.apache.kafka.common.errors.NetworkException;

/** Connects to a port and hangs up. That takes no credentials, which a controller may lack for the listeners of brokers. */
final class PortProbe {

    private PortProbe() {}

    static void run(Bootstrap bootstrap, InetSocketAddress remote, long timeoutMs, ResponseCallback<Boolean> callback) {
        if (remote.isUnresolved()) {
            callback.fail(new NetworkException("The host name of " + remote + " can't be resolved."));
            return;
        }
        ChannelFuture connecting = bootstrap
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) timeoutMs)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(remote);
        connecting.addListener(result -> {
            connecting.channel().close();
            Throwable cause = result.cause();
            if (cause == null) {
                callback.answer(true);
            } else if (cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException)) {
                callback.fail(new ConnectionRefusedException(remote.toString()));
            } else {
                callback.fail(new NetworkException("The connection to " + remote + " has failed: " + cause, cause));
            }
        });
    }
}
