package dev.trimaran.cache.node.listener;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Passes each event to a {@link Connection} through {@link RequestHandler#exclusively}. */
final class ExclusiveEvents extends ChannelInboundHandlerAdapter {

  private final RequestHandler commands;

  ExclusiveEvents(RequestHandler commands) {
    this.commands = commands;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    commands.exclusively(ctx::fireChannelActive);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    commands.exclusively(ctx::fireChannelInactive);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    commands.exclusively(() -> ctx.fireChannelRead(message));
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    commands.exclusively(ctx::fireChannelReadComplete);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    commands.exclusively(() -> ctx.fireUserEventTriggered(event));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    commands.exclusively(() -> ctx.fireExceptionCaught(cause));
  }
}
