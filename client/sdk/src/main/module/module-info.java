/** The client SDK. */
module io.rialto.client.sdk {
  exports io.rialto.client.sdk;

  requires transitive io.rialto.proto;
  requires transitive com.google.protobuf;
  requires io.rialto.tls;
  requires io.grpc;
  requires io.grpc.netty;
  requires io.grpc.stub;
  requires io.netty.common;
  requires io.netty.transport;

  // Libraries that are no modules cannot say what they need.
  requires com.google.common;
  requires com.google.gson;
  requires io.netty.codec.http2;
  requires io.netty.handler.proxy;
  requires java.logging;
  requires java.naming;
  requires jdk.unsupported;
}
