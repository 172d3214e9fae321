# Sidekiq: a scheduled job, and a retry.
require "sidekiq"
require "sidekiq/api"

# The worker loads this file too.
ENV["REDIS_URL"] = "redis://127.0.0.1:#{Integer(ARGV.fetch(0))}" unless Sidekiq.server?
Sidekiq.options[:poll_interval_average] = 0.2
Redis.silence_deprecations = true

class Later
  include Sidekiq::Worker

  def perform
    Sidekiq.redis { |redis| redis.rpush("sidekiq:later", Time.now.to_f) }
  end
end

class Flaky
  include Sidekiq::Worker
  # Sidekiq adds up to ten seconds to any delay; the check brings the retry forward instead.
  sidekiq_retry_in { 3600 }

  def perform
    raise "the first attempt fails" if Sidekiq.redis { |redis| redis.incr("sidekiq:flaky") } == 1
  end
end

def await(what)
  deadline = Time.now + 60
  until (found = yield)
    raise "waited in vain for #{what}" if Time.now > deadline
    sleep 0.05
  end
  found
end

def same(expected, actual)
  raise "expected #{expected.inspect}, got #{actual.inspect}" unless expected == actual
end

unless Sidekiq.server?
  redis = Redis.new
  worker = spawn("sidekiq", "--require", File.expand_path(__FILE__), "--concurrency", "2", out: :err)
  begin
    Flaky.perform_async
    failed = await("the failure") { Sidekiq::RetrySet.new.first }
    same "the first attempt fails", failed["error_message"]
    failed.reschedule(Time.now)
    await("the retry") { redis.get("sidekiq:flaky") == "2" }

    due = Time.now + 1
    Later.perform_at(due)
    same true, await("the scheduled job") { redis.lindex("sidekiq:later", 0) }.to_f >= due.to_f
  ensure
    Process.kill("TERM", worker)
    Process.wait(worker)
  end
  same ["2", 1], [redis.get("sidekiq:flaky"), redis.llen("sidekiq:later")]
  same [0, 0, 0], [Sidekiq::Queue, Sidekiq::RetrySet, Sidekiq::ScheduledSet].map { |jobs| jobs.new.size }
  puts "sidekiq_jobs: fine"
end
