package dev.trimaran.base.tls;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** An {@link SSLContext} that creates each engine and socket from the current generation. */
final class ReloadingContext extends SSLContext {

  ReloadingContext(Supplier<SSLContext> current, Protocols protocols) {
    super(new Spi(current, protocols), current.get().getProvider(), "TLS");
  }

  private static final class Spi extends SSLContextSpi {

    private final Supplier<SSLContext> current;
    private final Protocols protocols;

    Spi(Supplier<SSLContext> current, Protocols protocols) {
      this.current = current;
      this.protocols = protocols;
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
        throws KeyManagementException {
      throw new KeyManagementException("this context is already initialized");
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return configure(current.get().createSSLEngine());
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return configure(current.get().createSSLEngine(host, port));
    }

    private SSLEngine configure(SSLEngine engine) {
      engine.setEnabledProtocols(protocols.versions().toArray(String[]::new));
      engine.setEnabledCipherSuites(protocols.cipherSuites().toArray(String[]::new));
      return engine;
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return new Sockets(current, protocols);
    }

    /** A JDK server socket would keep its session tickets across a reload. */
    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      throw new UnsupportedOperationException(
          "accept a plain socket, and wrap it with getSocketFactory().createSocket(socket, null,"
              + " true)");
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return current.get().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return current.get().getClientSessionContext();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
      return protocols.applyTo(current.get().getDefaultSSLParameters());
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
      return protocols.applyTo(current.get().getSupportedSSLParameters());
    }
  }

  private static final class Sockets extends SSLSocketFactory {

    private final Supplier<SSLContext> current;
    private final Protocols protocols;

    Sockets(Supplier<SSLContext> current, Protocols protocols) {
      this.current = current;
      this.protocols = protocols;
    }

    private SSLSocketFactory factory() {
      return current.get().getSocketFactory();
    }

    private Socket configure(Socket socket) {
      SSLSocket secure = (SSLSocket) socket;
      secure.setEnabledProtocols(protocols.versions().toArray(String[]::new));
      secure.setEnabledCipherSuites(getDefaultCipherSuites());
      return secure;
    }

    @Override
    public String[] getDefaultCipherSuites() {
      return protocols.cipherSuites().toArray(String[]::new);
    }

    @Override
    public String[] getSupportedCipherSuites() {
      return getDefaultCipherSuites();
    }

    @Override
    public Socket createSocket() throws IOException {
      return configure(factory().createSocket());
    }

    @Override
    public Socket createSocket(Socket socket, String host, int port, boolean autoClose)
        throws IOException {
      return configure(factory().createSocket(socket, host, port, autoClose));
    }

    @Override
    public Socket createSocket(Socket socket, @Nullable InputStream consumed, boolean autoClose)
        throws IOException {
      return configure(factory().createSocket(socket, consumed, autoClose));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
      return configure(factory().createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort)
        throws IOException {
      return configure(factory().createSocket(host, port, local, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
      return configure(factory().createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
        throws IOException {
      return configure(factory().createSocket(host, port, local, localPort));
    }
  }
}
