// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The curve operations of batch verification that take one point at a time. All of them are exact for every input.
#pragma once

#include <span>

#include "crypto/simd/batch/modulus.hpp"
#include "crypto/simd/eights.hpp"

namespace hanse::lanes {

struct CurvePoint {
  U256 x, y;
  auto operator<=>(const CurvePoint&) const = default;
};

class SerialCurve {
 public:
  static const SerialCurve& of(Group group);  // Supports secp256k1 and SM2.

  // Returns whether both coordinates are below the prime and satisfy the curve equation.
  bool contains(const CurvePoint& point) const;
  // Returns the y of the point with this x and parity, which must exist.
  U256 find_y(const U256& x, bool is_odd) const;
  // Stores the point and its negation in the form that engines use.
  void to_rows(const CurvePoint& point, PointRow& row, PointRow& negated_row) const;
  // Returns whether the sum of 2^i points[i] is the point at infinity. Null stands for that point.
  bool is_binary_sum_infinite(std::span<const PointRow* const> points) const;

  const Modulus field, order;
  const CurvePoint generator;

 private:
  struct Jacobian {  // In Montgomery form. The point at infinity has z = 0.
    U256 x, y, z;
  };
  template <class C>
  explicit SerialCurve(C curve);
  U256 y_squared(const U256& x) const;
  U256 twice(const U256& a) const { return field.add(a, a); }
  Jacobian double_point(const Jacobian& p) const;
  Jacobian add_point(const Jacobian& p, const PointRow& row) const;

  const bool a_is_minus_3_;
  const U256 b_;
  const U256 to_row_, from_row_;  // Factors from a plain number to a row, and from a row to Montgomery form.
};

}  // namespace hanse::lanes
