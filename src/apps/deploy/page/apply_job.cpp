// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/apply_job.hpp"

#include <algorithm>

#include "apps/deploy/run/report_json.hpp"
#include "apps/deploy/run/status.hpp"
#include "base/utc_time.hpp"
#include "codec/verdict_json.hpp"

namespace hanse::deploy::page {
namespace {

// A run is incomplete, and has not failed, if all that remains is to reach some hosts.
Verdict verdict_of_run(const ApplyResult& result) {
  Verdict verdict = verdict_of(result.remaining);
  const bool has_failed_step = std::ranges::count(result.steps, Progress::State::failed, &Progress::state) > 0;
  if (result.outcome == Outcome::waiting) verdict.omit("the steps that wait for other organisations");
  else if (has_failed_step || !result.remaining.unhealthy.empty()) verdict.fail();
  if (result.outcome != Outcome::done && verdict.has_passed()) verdict.fail();
  return verdict;
}

}  // namespace

Result<void> ApplyJob::start(Deployment deployment, ApplyOptions options) {
  const std::lock_guard lock(mutex_);
  if (id_ != 0 && !result_) return fail(Code::in_use, "another run is in progress; wait for it to end");
  ++id_;
  options_ = options;
  started_ms_ = wall_clock_ms();
  steps_.clear();
  result_.reset();
  // The previous thread has stored its result, so joining it does not need the lock.
  thread_ = std::jthread([this, deployment = std::move(deployment), options = std::move(options)] {
    auto result = apply_deployment(deployment, options, [this](const Progress& progress) { record(progress); });
    const std::lock_guard result_lock(mutex_);
    result_.emplace(std::move(result));
    ended_ms_ = wall_clock_ms();
  });
  return {};
}

bool ApplyJob::is_running() const {
  const std::lock_guard lock(mutex_);
  return id_ != 0 && !result_;
}

void ApplyJob::record(const Progress& progress) {
  report_(progress);
  const std::lock_guard lock(mutex_);
  const auto started = std::ranges::find_if(steps_, [&](const Progress& step) {
    return step.state == Progress::State::started && step.host == progress.host && step.process == progress.process &&
           step.summary == progress.summary;
  });
  if (started == steps_.end()) steps_.push_back(progress);
  else *started = progress;
}

std::string ApplyJob::to_json() const {
  const std::lock_guard lock(mutex_);
  JsonWriter json;
  json.begin_object().key("id").number(id_).key("running").boolean(id_ != 0 && !result_);
  json.key("goal").text(kGoalNames.at(std::to_underlying(options_.goal))).key("plan").text(options_.expected_plan);
  json.key("started_ms").number(started_ms_);
  json.key("elapsed_ms").number((result_ ? ended_ms_ : wall_clock_ms()) - started_ms_).key("steps").begin_array();
  for (const Progress& step : steps_) json.raw(deploy::json_of(step));
  json.end_array();
  if (result_ && *result_) write_verdict(json.key("result").raw(deploy::json_of(**result_)), verdict_of_run(**result_));
  else if (result_) json.key("error").text(result_->error().text);
  return json.end_object().take();
}

}  // namespace hanse::deploy::page
